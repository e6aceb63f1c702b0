//! Tests for the errors shown when the app cannot open a window.

use crate::harness::Desktop;

#[test]
#[ignore = "slow: real windows"]
fn without_opengl_the_message_names_what_to_install() {
    let desktop = Desktop::new();
    let notifications = desktop.notifications();
    let mut command = desktop.app_command(&desktop.profile("Alice"));
    // The dispatch libraries then find no driver, as if Mesa were not installed.
    command.env("LIBGL_DRIVERS_PATH", "/nonexistent");
    command.env("__GLX_VENDOR_LIBRARY_NAME", "none");
    command.env("__EGL_VENDOR_LIBRARY_FILENAMES", "/nonexistent");
    let app = desktop.spawn(&mut command);
    assert_eq!(app.wait_for_exit().code(), Some(1));
    let stderr = app.stderr();
    assert!(stderr.contains("needs OpenGL") && stderr.contains("libgl1-mesa-dri"), "{stderr}");
    assert!(!stderr.contains('{') && !stderr.contains(".rs"), "no debug output: {stderr}");
    notifications.wait_for("needs OpenGL");
}

#[test]
#[ignore = "slow: real windows"]
fn an_unreachable_display_is_explained() {
    let desktop = Desktop::new();
    let mut command = desktop.app_command(&desktop.profile("Alice"));
    let app = desktop.spawn(command.env("WAYLAND_DISPLAY", "missing").env_remove("DISPLAY"));
    assert_eq!(app.wait_for_exit().code(), Some(1));
    let stderr = app.stderr();
    assert!(stderr.contains("cannot connect to the display"), "{stderr}");
    assert!(!stderr.contains(".rs"), "no source locations: {stderr}");
}
