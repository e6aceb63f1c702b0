//! Size and position of the window.

use crate::harness::{App, Desktop, Rect, wait_eq, wait_until};

/// A panel of this height must leave room for the first window.
const PANEL: i32 = 48;

/// The window with its title bar and borders, once it shows the contact list.
fn frame(app: &App<'_>) -> Rect {
    app.bounds("Settings");
    let extents = app.window_property("_NET_FRAME_EXTENTS");
    let extents: Vec<i32> = extents.split(", ").filter_map(|side| side.parse().ok()).collect();
    let [left, right, top, bottom] = extents[..] else { panic!("the window has no frame") };
    let Rect { x, y, width, height } = app.geometry();
    Rect { x: x - left, y: y - top, width: width + left + right, height: height + top + bottom }
}

#[track_caller]
fn assert_on_screen(frame: Rect, width: i32, height: i32) {
    let fits = frame.x + frame.width <= width && frame.y + frame.height <= height;
    assert!(frame.x >= 0 && frame.y >= 0 && fits, "{frame:?} is not within {width}x{height}");
}

fn is_maximized(app: &App<'_>) -> bool {
    app.window_property("_NET_WM_STATE").contains("_NET_WM_STATE_MAXIMIZED_VERT")
}

/// A maximised window has no border, so one that starts maximised can return one pixel off.
fn unmaximize_to(app: &App<'_>, expected: Rect) {
    app.wmctrl("-r", &["-b", "remove,maximized_vert,maximized_horz"]);
    wait_until(&format!("the window to return to {expected:?}"), || {
        let Rect { x, y, width, height } = app.geometry();
        (width, height) == (expected.width, expected.height)
            && x.abs_diff(expected.x) <= 1
            && y.abs_diff(expected.y) <= 1
    });
}

/// Waits until the app has laid out its content for the window's current size.
fn wait_for_layout(app: &App<'_>) {
    wait_until("the app to notice its size", || {
        let window = app.geometry();
        let switch = app.bounds("Safety");
        (window.height - 100..window.height).contains(&switch.center().1)
    });
}

#[test]
#[ignore = "slow: real windows"]
fn the_first_window_fits_a_small_screen() {
    let desktop = Desktop::with_screen(1366, 768);
    let frame = frame(&desktop.launch(&desktop.profile("Alice")));
    assert_on_screen(frame, 1366, 768);
    assert!(frame.height <= 768 - PANEL, "{frame:?} leaves no room for a panel");
}

#[test]
#[ignore = "slow: real windows"]
fn the_minimum_size_yields_to_a_smaller_screen() {
    let desktop = Desktop::with_screen(640, 480);
    assert_on_screen(frame(&desktop.launch(&desktop.profile("Alice"))), 640, 480);
}

#[test]
#[ignore = "slow: real windows"]
fn a_position_on_a_missing_monitor_is_not_restored() {
    let desktop = Desktop::with_screen(1366, 768);
    let alice = desktop.profile("Alice");
    for (place, size) in [("2000.0, 300.0", "1600.0, 1200.0"), ("1300.0, 700.0", "800.0, 600.0")] {
        desktop.set_prefs(&format!("place = [{place}]\nsize = [{size}]\n"));
        let app = desktop.launch(&alice);
        assert_on_screen(frame(&app), 1366, 768);
        app.quit();
    }
}

#[test]
#[ignore = "slow: real windows"]
fn geometry_and_maximized_state_are_remembered() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    app.wait_for("Settings");
    app.wmctrl("-r", &["-e", "0,120,90,900,600"]);
    wait_eq(|| app.geometry().height, 600);
    wait_for_layout(&app);
    let chosen = app.geometry();
    app.quit();

    let app = desktop.launch(&alice);
    wait_eq(|| app.geometry(), chosen);
    app.wmctrl("-r", &["-b", "add,maximized_vert,maximized_horz"]);
    wait_until("the window to grow", || app.geometry().height > 900);
    wait_for_layout(&app);
    app.quit();

    let app = desktop.launch(&alice);
    wait_until("a maximised window", || is_maximized(&app));
    unmaximize_to(&app, chosen);
}

#[test]
#[ignore = "slow: real windows"]
fn the_geometry_is_remembered_if_the_window_is_never_closed() {
    let desktop = Desktop::new();
    let alice = desktop.profile("Alice");
    let app = desktop.launch(&alice);
    app.wait_for("Settings");
    app.wmctrl("-r", &["-e", "0,120,90,900,600"]);
    wait_eq(|| desktop.prefs().size, Some([900.0, 600.0]));
    app.wmctrl("-r", &["-e", "0,200,150,-1,-1"]);
    wait_eq(|| desktop.prefs().place, Some([200.0, 150.0]));
    let chosen = app.geometry();
    app.wmctrl("-r", &["-b", "add,maximized_vert,maximized_horz"]);
    wait_until("the maximised state to be saved", || desktop.prefs().maximized);
    drop(app);

    let app = desktop.launch(&alice);
    wait_until("a maximised window", || is_maximized(&app));
    unmaximize_to(&app, chosen);
}

#[test]
#[ignore = "slow: real windows"]
fn full_screen_does_not_replace_the_saved_size() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    app.wait_for("Settings");
    app.wmctrl("-r", &["-e", "0,120,90,900,600"]);
    wait_eq(|| desktop.prefs().size, Some([900.0, 600.0]));
    app.wmctrl("-r", &["-b", "add,fullscreen"]);
    wait_until("the window to grow", || app.geometry().height > 900);
    wait_for_layout(&app);
    app.quit();
    assert_eq!(desktop.prefs().size, Some([900.0, 600.0]));
}
