//! The glyphs of the bundled icon font.

/// Generates the icon enum and the list of its variants.
macro_rules! icons {
    ($($name:ident = $code:literal, $lucide:literal;)*) => {
        /// A Lucide icon. Directional icons are mirrored in right-to-left layouts.
        #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
        #[repr(u32)]
        pub enum Icon {
            $(#[doc = concat!("`", $lucide, "`")] $name = $code,)*
        }

        impl Icon {
            /// All icons, sorted by name.
            pub const ALL: &[Self] = &[$(Self::$name,)*];
        }
    };
}

icons! {
    Archive = 0xE041, "archive";
    ArchiveRestore = 0xE2CD, "archive-restore";
    ArrowBack = 0xE048, "arrow-left";
    ArrowDown = 0xE042, "arrow-down";
    ArrowForward = 0xE049, "arrow-right";
    ArrowUp = 0xE04A, "arrow-up";
    AtSign = 0xE04E, "at-sign";
    BadgeCheck = 0xE241, "badge-check";
    Ban = 0xE051, "ban";
    Battery = 0xE053, "battery";
    Bell = 0xE059, "bell";
    BellOff = 0xE05A, "bell-off";
    Bluetooth = 0xE05C, "bluetooth";
    Bug = 0xE20C, "bug";
    Calendar = 0xE063, "calendar";
    Camera = 0xE064, "camera";
    Check = 0xE06C, "check";
    ChevronBack = 0xE06E, "chevron-left";
    ChevronDown = 0xE06D, "chevron-down";
    ChevronForward = 0xE06F, "chevron-right";
    ChevronUp = 0xE070, "chevron-up";
    Circle = 0xE076, "circle";
    CircleAlert = 0xE077, "circle-alert";
    CircleCheck = 0xE226, "circle-check";
    CircleDashed = 0xE4B0, "circle-dashed";
    CircleQuestionMark = 0xE082, "circle-question-mark";
    CircleX = 0xE084, "circle-x";
    ClipboardPaste = 0xE3E8, "clipboard-paste";
    Clock = 0xE087, "clock";
    Cloud = 0xE088, "cloud";
    CloudOff = 0xE08D, "cloud-off";
    Copy = 0xE09E, "copy";
    Crown = 0xE1D6, "crown";
    Download = 0xE0B2, "download";
    Ellipsis = 0xE0B6, "ellipsis";
    EllipsisVertical = 0xE0B7, "ellipsis-vertical";
    Eraser = 0xE28F, "eraser";
    ExternalLink = 0xE0B9, "external-link";
    Eye = 0xE0BA, "eye";
    EyeOff = 0xE0BB, "eye-off";
    File = 0xE0C0, "file";
    FileText = 0xE0CC, "file-text";
    Folder = 0xE0D7, "folder";
    FolderOpen = 0xE247, "folder-open";
    Forward = 0xE229, "forward";
    Globe = 0xE0E8, "globe";
    Hand = 0xE1D7, "hand";
    HardDrive = 0xE0ED, "hard-drive";
    Headphones = 0xE0F1, "headphones";
    HeartHandshake = 0xE2D7, "heart-handshake";
    History = 0xE1F5, "history";
    House = 0xE0F5, "house";
    Image = 0xE0F6, "image";
    Images = 0xE5C4, "images";
    Inbox = 0xE0F7, "inbox";
    Info = 0xE0F9, "info";
    Key = 0xE0FD, "key";
    Keyboard = 0xE284, "keyboard";
    Languages = 0xE0FE, "languages";
    Laptop = 0xE1CD, "laptop";
    Link = 0xE102, "link";
    List = 0xE106, "list";
    Lock = 0xE10B, "lock";
    LockOpen = 0xE10C, "lock-open";
    LogOut = 0xE10E, "log-out";
    Mail = 0xE10F, "mail";
    MapPin = 0xE111, "map-pin";
    Megaphone = 0xE235, "megaphone";
    Menu = 0xE115, "menu";
    MessageCircle = 0xE116, "message-circle";
    MessageSquare = 0xE117, "message-square";
    MessageSquareText = 0xE575, "message-square-text";
    Mic = 0xE118, "mic";
    MicOff = 0xE119, "mic-off";
    Minus = 0xE11C, "minus";
    Monitor = 0xE11D, "monitor";
    Moon = 0xE11E, "moon";
    Music = 0xE122, "music";
    Network = 0xE125, "network";
    NotebookPen = 0xE596, "notebook-pen";
    Palette = 0xE1DD, "palette";
    Paperclip = 0xE12D, "paperclip";
    Pause = 0xE12E, "pause";
    Pencil = 0xE1F9, "pencil";
    Phone = 0xE133, "phone";
    PhoneIncoming = 0xE136, "phone-incoming";
    PhoneMissed = 0xE137, "phone-missed";
    PhoneOff = 0xE138, "phone-off";
    PhoneOutgoing = 0xE139, "phone-outgoing";
    Pin = 0xE259, "pin";
    PinOff = 0xE2B6, "pin-off";
    Play = 0xE13C, "play";
    Plus = 0xE13D, "plus";
    Power = 0xE140, "power";
    Printer = 0xE141, "printer";
    QrCode = 0xE1DF, "qr-code";
    Radio = 0xE142, "radio";
    RefreshCw = 0xE145, "refresh-cw";
    Reply = 0xE22A, "reply";
    RotateCcw = 0xE148, "rotate-ccw";
    Router = 0xE3BF, "router";
    Save = 0xE14D, "save";
    ScanLine = 0xE258, "scan-line";
    Scissors = 0xE14E, "scissors";
    Search = 0xE151, "search";
    SearchX = 0xE4AD, "search-x";
    Send = 0xE152, "send";
    Server = 0xE153, "server";
    Settings = 0xE154, "settings";
    Share = 0xE156, "share-2";
    Shield = 0xE158, "shield";
    ShieldAlert = 0xE1FE, "shield-alert";
    ShieldCheck = 0xE1FF, "shield-check";
    ShieldOff = 0xE15A, "shield-off";
    ShieldQuestionMark = 0xE40E, "shield-question-mark";
    ShieldX = 0xE200, "shield-x";
    Signal = 0xE25F, "signal";
    SlidersHorizontal = 0xE29A, "sliders-horizontal";
    Smartphone = 0xE163, "smartphone";
    Smile = 0xE164, "smile";
    Sparkles = 0xE412, "sparkles";
    Square = 0xE167, "square";
    Star = 0xE176, "star";
    Sun = 0xE178, "sun";
    SunMoon = 0xE2B2, "sun-moon";
    TabletSmartphone = 0xE50A, "tablet-smartphone";
    Timer = 0xE1E0, "timer";
    TimerOff = 0xE249, "timer-off";
    Trash = 0xE18E, "trash-2";
    TriangleAlert = 0xE193, "triangle-alert";
    Type = 0xE198, "type";
    Undo = 0xE2A1, "undo-2";
    Unplug = 0xE45D, "unplug";
    Upload = 0xE19E, "upload";
    Usb = 0xE356, "usb";
    User = 0xE19F, "user";
    UserRound = 0xE468, "user-round";
    UserRoundCheck = 0xE469, "user-round-check";
    UserRoundMinus = 0xE46B, "user-round-minus";
    UserRoundPen = 0xE5FD, "user-round-pen";
    UserRoundPlus = 0xE46C, "user-round-plus";
    UserRoundSearch = 0xE578, "user-round-search";
    UserRoundX = 0xE46D, "user-round-x";
    Users = 0xE1A4, "users";
    UsersRound = 0xE46E, "users-round";
    Video = 0xE1A5, "video";
    Volume = 0xE1AB, "volume-2";
    VolumeX = 0xE1AC, "volume-x";
    Waypoints = 0xE542, "waypoints";
    Wifi = 0xE1AE, "wifi";
    WifiOff = 0xE1AF, "wifi-off";
    X = 0xE1B2, "x";
    Zap = 0xE1B4, "zap";
    ZoomIn = 0xE1B6, "zoom-in";
    ZoomOut = 0xE1B7, "zoom-out";
}
