doctor-node-silent =
    torTalk پاسخ نمی‌دهد
    ببینید این رایانه یا دیسکش مشغول نباشد.
doctor-node-fails =
    وضعیت torTalk دریافت نشد
    { $error }
doctor-node-runs = torTalk در حال اجراست
doctor-node-older =
    نسخه قدیمی‌تری از torTalk در پس‌زمینه اجراست، پس برخی بررسی‌ها انجام نشد
    آن را ببندید و این برنامه را دوباره اجرا کنید.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = پیام‌های تازه ذخیره می‌شوند
doctor-store-fails =
    پیام‌های تازه ذخیره نمی‌شوند
    { $error }
doctor-messages-readable = torTalk می‌تواند پیام‌هایتان را باز کند
doctor-messages-fail =
    torTalk نمی‌تواند پیام‌هایتان را باز کند
    { $error }
doctor-folder-closed = فقط شما به پوشه نمایه دسترسی دارید
doctor-folder-open =
    کاربران دیگر این رایانه به پوشه نمایه شما دسترسی دارند
    برای محدود کردن دسترسی اجرا کنید: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    نسخه‌ای قدیمی از گفتگوهایتان در { $folder } بدون گذرواژه باز می‌شود.
    اگر دیگر لازمش ندارید آن پوشه را حذف کنید.
doctor-copy-with-own-passphrase =
    نسخه‌ای قدیمی از گفتگوهایتان در { $folder } با گذرواژهٔ آن زمان باز می‌شود.
    اگر دیگر لازمش ندارید آن پوشه را حذف کنید.
doctor-disk-full =
    روی این دیسک فقط { $free_mib } MiB خالی است
    کمی جا باز کنید.
doctor-disk-free = روی این دیسک { $free_mib } MiB خالی است
doctor-disk-unknown = معلوم نیست روی این دیسک چقدر جا خالی است
doctor-clock-long-ago =
    ساعت { $time } را نشان می‌دهد که خیلی وقت پیش است
    تاریخ و ساعت را درست تنظیم کنید.
doctor-clock-behind-stored =
    ساعت { $off_ms } از آنچه اینجا ذخیره شده عقب‌تر است
    ببینید درست است یا نه.
doctor-clock-certificate =
    ساعت { $time } را نشان می‌دهد و با آن، گواهی { $url } معتبر نیست
    تاریخ و ساعت را درست تنظیم کنید.
doctor-clock-right = ساعت { $time } را نشان می‌دهد
doctor-clock-behind =
    ساعت { $off_ms } از { $count } ساعت دیگر عقب‌تر است
    تاریخ و ساعت را درست تنظیم کنید.
doctor-clock-ahead =
    ساعت { $off_ms } از { $count } ساعت دیگر جلوتر است
    تاریخ و ساعت را درست تنظیم کنید.
doctor-clock-behind-one =
    ساعت { $off_ms } از ساعت { $whose } عقب‌تر است
    هرکدام غلط است، درستش کنید.
doctor-clock-ahead-one =
    ساعت { $off_ms } از ساعت { $whose } جلوتر است
    هرکدام غلط است، درستش کنید.
doctor-clock-behind-carriers =
    ساعت دست‌کم { $off_ms } از دستگاه‌هایی که برای همه پیام می‌برند عقب‌تر است
    ممکن است پیام‌های شما را دور بریزند. هر ساعتی غلط است، درستش کنید.
doctor-clock-ahead-carriers =
    ساعت دست‌کم { $off_ms } از دستگاه‌هایی که برای همه پیام می‌برند جلوتر است
    ممکن است پیام‌های شما را دور بریزند. هر ساعتی غلط است، درستش کنید.
doctor-clock-of-ahead =
    ساعت { $whose } به‌اندازه { $off_ms } جلوست
    خبرشان کنید، یا ببینید ساعت خودتان درست است.
doctor-clock-of-behind =
    ساعت { $whose } به‌اندازه { $off_ms } عقب است
    خبرشان کنید، یا ببینید ساعت خودتان درست است.
doctor-port-open = torTalk روی پورت { $port } گوش می‌دهد
doctor-port-free = پورت { $port } آزاد است
doctor-port-in-use = پورت { $port } در حال استفاده است، پس torTalk پورت دیگری می‌گیرد
doctor-port-taken =
    برنامه دیگری از پورت { $port } استفاده می‌کند
    آن را ببندید، یا در تنظیمات پورت دیگری انتخاب کنید.
doctor-port-unusable =
    torTalk نمی‌تواند از پورت { $port } استفاده کند
    در تنظیمات یکی دیگر انتخاب کنید.
doctor-interfaces-unknown =
    فهرست رابط‌های شبکه دریافت نشد
    { $error }
doctor-interface-missing =
    رابط شبکه { $name } در دسترس نیست
    آن را وصل کنید یا در تنظیمات رابط دیگری انتخاب کنید.
doctor-interfaces-used = رابط‌های شبکه انتخاب‌شده: { $names }
doctor-interfaces-none =
    این رایانه به هیچ شبکه‌ای وصل نیست
    هر وای‌فای کافی است، حتی هات‌اسپات تلفنی که اینترنت ندارد. هر دو به آن وصل شوید. یک کابل شبکه میان دو رایانه هم بدون روتر کار می‌کند. یک فلش می‌تواند پیام‌ها و فایل‌ها را میان شما جابه‌جا کند.
doctor-interfaces-virtual =
    این رایانه فقط به { $names } وصل است که چون تونل یا شبکه مجازی است کنار گذاشته می‌شود
    به شبکه دیگری وصلش کنید، یا همان را در تنظیمات انتخاب کنید.
doctor-firewall-lets = اتصال‌های این رایانه با خودش برقرار می‌شود
doctor-firewall-on =
    دیوار آتش { $name } روشن است و ممکن است اتصال‌های ورودی را مسدود کند
    برای مجاز کردن torTalk اجرا کنید: { $command }
doctor-firewall-blocks =
    دیوار آتش همین رایانه پورت { $port } را بسته است
    پورت TCP { $port } را برای ورود باز کنید.
doctor-firewall-keeps-in =
    دیوار آتش همین رایانه نمی‌گذارد چیزی به { $address } برود
    راه خروج TCP را باز کنید.
doctor-hidden = نمایانی شما روی «هیچ‌کس» است
doctor-discovery-off = شناسایی خاموش است: torTalk فقط به نشانی‌های تنظیمات وصل می‌شود
doctor-multicast-works = این رایانه سیگنال‌های آزمایشی خود را دریافت می‌کند
doctor-multicast-partial = کشف خودکار روی { $interface } کار می‌کند، اما نه از نشانی { $address }
doctor-multicast-blocked =
    دیوار آتش این رایانه شناسایی افراد نزدیک را مسدود می‌کند
    ترافیک ورودی و خروجی پورت UDP { $port } را مجاز کنید.
doctor-multicast-unsent =
    شناسایی خودکار روی { $interface } کار نمی‌کند
    مخاطبان را با دعوت‌نامه اضافه کنید یا نشانی IP آن‌ها را در تنظیمات وارد کنید.
doctor-multicast-unheard =
    برنامه دیگری مانع شناسایی افراد نزدیک است
    بررسی کنید کدام برنامه از پورت UDP { $port } استفاده می‌کند.
doctor-multicast-lost =
    { $address } متصل است، ولی شناسایی خودکار کسی را پیدا نمی‌کند
    یا این شبکه شناسایی را مسدود می‌کند یا دیگران پنهان هستند. نشانی IP آن‌ها را در تنظیمات وارد کنید.
doctor-neighbour-refuses = { $address } شناسایی شد، ولی روی پورت { $port } اتصال نمی‌پذیرد
doctor-neighbour-blocked =
    { $address } پاسخ می‌دهد، ولی نه روی پورت { $port }؛ دیوار آتش آنجا یا اینجا سر راه است
    آنجا پورت TCP { $port } را برای ورود و اینجا راه خروج TCP را باز کنید.
doctor-neighbours-silent =
    شناسایی‌شده ولی خارج از دسترس: { $addresses }. دستگاه‌های دیگر در دسترس‌اند
    شاید دیوار آتش آن‌ها همه اتصال‌ها را مسدود می‌کند.
doctor-neighbours-apart =
    این شبکه دستگاه‌ها را از هم جدا می‌کند، یا دیوار آتش آن‌ها همه اتصال‌ها را مسدود می‌کند
    شناسایی‌شده ولی خارج از دسترس: { $addresses }. از شبکه دیگری، مثلاً نقطه اتصال گوشی، یا از رله استفاده کنید.
doctor-neighbours-none =
    دستگاهی پیدا نشد: یا کسی در نزدیکی نیست، یا پنهان‌اند یا ایمنی را روشن کرده‌اند، یا این شبکه شناسایی را مسدود می‌کند
    می‌توانید نشانی IP دستگاه را در تنظیمات وارد کنید.
doctor-neighbours-here = شناسایی‌شده: { $heard } · متصل: { $linked }
doctor-neighbours-loopback = تنظیمات شبکه شما کشف را در این شبکه خاموش کرده است، بنابراین افراد نزدیک پیدا نمی‌شوند
doctor-relays-unknown = وضعیت رله‌های شما نامشخص است
doctor-safety-on = ایمنی روشن است: چیزی بیرون از شبکه محلی در دسترس نیست
doctor-tor-clock-ahead =
    ساعت { $off_ms } جلو است و Tor ساعت درست لازم دارد
    تاریخ و ساعت را درست تنظیم کنید.
doctor-tor-clock-behind =
    ساعت { $off_ms } عقب است و Tor ساعت درست لازم دارد
    تاریخ و ساعت را درست تنظیم کنید.
doctor-tor-clock =
    ساعت درست نیست و Tor ساعت درست لازم دارد
    تاریخ و ساعت را درست تنظیم کنید.
doctor-tor-no-network =
    Tor راهی به اینترنت ندارد
    این رایانه را به شبکه‌ای وصل کنید که به اینترنت دسترسی دارد. { view-no-internet-advice }
doctor-tor-blocked =
    از اینجا به Tor نمی‌شود رسید؛ شاید این شبکه جلویش را گرفته است
    از { $bridges } پل بگیرید و در بخش ایمنی وارد کنید. اگر از قبل پل دارید، پل‌های دیگری را امتحان کنید.
doctor-tor-transport =
    برنامه‌ای که پل‌هایتان لازم دارند نیست: { $name }
    نصبش کنید: { $command }
doctor-tor-transport-unknown =
    برنامه‌ای که پل‌هایتان لازم دارند نیست
    برنامه { $name } را نصب کنید.
doctor-tor-missing-here =
    Tor نصب نیست
    از اینجا بگیرید: { $page }
doctor-tor-other-program =
    برنامه‌ای که در { $socks } گوش می‌دهد Tor نیست
    آن را ببندید و Tor را اجرا کنید.
doctor-tor-silent =
    Tor در { $socks } جواب نمی‌دهد
    بازش کنید.
doctor-tor-system-silent =
    Tor سیستم در حال اجرا نیست
    آن را اجرا کنید. این سیستم اجازه نمی‌دهد torTalk خودش Tor را اجرا کند.
doctor-tor-unproved =
    هنوز از راه Tor در { $socks } به چیزی نرسیده‌ایم، و خودش نمی‌گوید کار می‌کند یا نه
    یک رله اضافه کنید، یا بگذارید torTalk از پورت کنترل Tor استفاده کند.
doctor-tor-fails =
    Tor پیش نمی‌رود
    { $error }
doctor-tor-folder =
    برنامه دیگری از Tor این نمایه استفاده می‌کند
    آن را ببندید.
doctor-tor-settings =
    با این تنظیمات نمی‌شود از Tor استفاده کرد
    { $error }
doctor-tor-unknown = Tor کار نمی‌کند
doctor-tor-works = Tor متصل است
doctor-tor-starting = در حال اتصال به Tor: { $percent } %
doctor-network-not-trusted =
    ایمنی روشن است؛ برای همین روی { $interface } دنبال کسی نمی‌گردد
    اگر این شبکه مال شما یا دوستانتان است، به آن اعتماد کنید.
doctor-local-relay =
    { $url } روی یک شبکه محلی است که Tor به آن راه ندارد
    به شبکه‌ای که رله روی آن است اعتماد کنید، یا رله‌ای روی اینترنت به کار ببرید. در شبکهٔ مورد اعتماد، آن را با نشانی IP وارد کنید.
doctor-tor-missing =
    Tor نصب نیست
    نصبش کنید: { $command }
doctor-setting-unusable =
    یکی از تنظیمات قابل استفاده نیست
    { $error }
doctor-setting-unused =
    یکی از تنظیمات اثری ندارد
    { $error }
doctor-settings-restart =
    تنظیمات تغییریافته هنوز اعمال نشده‌اند
    برای اعمال آن‌ها torTalk را دوباره راه‌اندازی کنید.
doctor-settings-unsaved =
    یک تنظیم تغییریافته هنوز ذخیره نمی‌شود
    اگر torTalk پیش از آن متوقف یا قفل شود، تغییر از دست می‌رود، حتی اگر ایمنی باشد.
doctor-settings-wrong =
    در فایل تنظیمات اشتباهی هست
    { $error }

doctor-minutes = { $count } دقیقه
doctor-hours = { $count } ساعت
doctor-days = { $count } روز

doctor-relay = یک رله
