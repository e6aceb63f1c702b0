doctor-node-silent =
    torTalk پاسخ نمی‌دهد
    ببینید این رایانه یا دیسکش مشغول نباشد.
doctor-node-fails =
    torTalk وضعیت خود را نمی‌گوید
    { $error }
doctor-node-runs = torTalk در حال اجراست
doctor-node-older =
    برای این پنجره torTalk قدیمی‌تری اجراست، پس همه‌چیز بررسی نشد
    آن را ببندید و این یکی را دوباره باز کنید.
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
doctor-folder-closed = فقط شما می‌توانید پوشه گفتگوهایتان را ببینید
doctor-folder-open =
    دیگران روی این رایانه می‌توانند پوشه گفتگوهایتان را ببینند
    آن را به رویشان ببندید: chmod 700 '{ $dir }'
doctor-disk-full =
    روی این دیسک فقط { $free_mib } مگابایت خالی است
    کمی جا باز کنید.
doctor-disk-free = روی این دیسک { $free_mib } مگابایت خالی است
doctor-disk-unknown = معلوم نیست روی این دیسک چقدر جا خالی است
doctor-clock-long-ago =
    ساعت { $time } را نشان می‌دهد که خیلی وقت پیش است
    آن را درست کنید.
doctor-clock-behind-stored =
    ساعت { $off_ms } از آنچه اینجا ذخیره شده عقب‌تر است
    ببینید درست است یا نه.
doctor-clock-certificate =
    ساعت { $time } را نشان می‌دهد و با آن، گواهی { $url } معتبر نیست
    آن را درست کنید.
doctor-clock-right = ساعت { $time } را نشان می‌دهد
doctor-clock-behind =
    ساعت { $off_ms } از { $count } ساعت دیگر عقب‌تر است
    آن را درست کنید.
doctor-clock-ahead =
    ساعت { $off_ms } از { $count } ساعت دیگر جلوتر است
    آن را درست کنید.
doctor-clock-behind-one =
    ساعت { $off_ms } از ساعت { $whose } عقب‌تر است
    هرکدام غلط است، درستش کنید.
doctor-clock-ahead-one =
    ساعت { $off_ms } از ساعت { $whose } جلوتر است
    هرکدام غلط است، درستش کنید.
doctor-clock-of-ahead =
    ساعت { $whose } به‌اندازه { $off_ms } جلوست
    خبرشان کنید، یا ببینید ساعت خودتان درست است.
doctor-clock-of-behind =
    ساعت { $whose } به‌اندازه { $off_ms } عقب است
    خبرشان کنید، یا ببینید ساعت خودتان درست است.
doctor-port-open = torTalk روی پورت { $port } منتظر دیگران است
doctor-port-free = پورت { $port } آزاد است
doctor-port-in-use = پورت { $port } در حال استفاده است، پس torTalk پورت دیگری می‌گیرد
doctor-port-taken =
    برنامه دیگری از پورت { $port } استفاده می‌کند
    آن را ببندید، یا در تنظیمات پورت دیگری انتخاب کنید.
doctor-port-unusable =
    torTalk نمی‌تواند از پورت { $port } استفاده کند
    در تنظیمات یکی دیگر انتخاب کنید.
doctor-interfaces-unknown =
    شبکه‌های این رایانه دیده نمی‌شوند
    { $error }
doctor-interface-missing =
    شبکه { $name } نیست
    وصلش کنید، یا در تنظیمات یکی دیگر انتخاب کنید.
doctor-interfaces-used = شبکه‌های در حال استفاده: { $names }
doctor-interfaces-none =
    این رایانه به هیچ شبکه‌ای وصل نیست
    به یکی وصلش کنید.
doctor-interfaces-virtual =
    این رایانه فقط به { $names } وصل است که چون تونل یا شبکه مجازی است کنار گذاشته می‌شود
    به شبکه دیگری وصلش کنید، یا همان را در تنظیمات انتخاب کنید.
doctor-firewall-lets = اتصال‌های این رایانه با خودش برقرار می‌شود
doctor-firewall-on =
    { $name } در این رایانه فقط آنچه را اجازه گرفته راه می‌دهد
    تا دیگران برسند، این را اجرا کنید: { $command }
doctor-firewall-blocks =
    دیوار آتش همین رایانه پورت { $port } را بسته است
    پورت TCP { $port } را برای ورود باز کنید.
doctor-firewall-keeps-in =
    دیوار آتش همین رایانه نمی‌گذارد چیزی به { $address } برود
    راه خروج TCP را باز کنید.
doctor-hidden = انتخاب کرده‌اید که کسی شما را نبیند
doctor-discovery-off = کسی جستجو نمی‌شود؛ فقط نشانی‌های تنظیمات امتحان می‌شوند
doctor-multicast-works = هیچ‌چیز روی این رایانه مانع نمی‌شود که افراد همدیگر را پیدا کنند
doctor-multicast-blocked =
    دیوار آتش همین رایانه نمی‌گذارد افراد همدیگر را پیدا کنند
    پورت UDP { $port } را برای ورود و خروج باز کنید.
doctor-multicast-unsent =
    روی { $interface } افراد خودبه‌خود همدیگر را پیدا نمی‌کنند
    با دعوت‌نامه اضافه‌شان کنید، یا نشانی‌شان را در تنظیمات بنویسید.
doctor-multicast-unheard =
    برنامه دیگری نمی‌گذارد افراد همدیگر را پیدا کنند
    ببینید کدام برنامه از پورت UDP { $port } استفاده می‌کند.
doctor-multicast-lost =
    { $address } وصل است، ولی اینجا افراد خودبه‌خود همدیگر را پیدا نمی‌کنند
    یا این شبکه نمی‌گذارد، یا خودشان را پنهان کرده‌اند. نشانی افراد را در تنظیمات بنویسید.
doctor-neighbour-refuses = { $address } شنیده شد، ولی روی پورت { $port } پاسخ نمی‌دهد
doctor-neighbour-blocked =
    { $address } پاسخ می‌دهد، ولی نه روی پورت { $port }؛ دیوار آتش آنجا یا اینجا سر راه است
    آنجا پورت TCP { $port } را برای ورود و اینجا راه خروج TCP را باز کنید.
doctor-neighbours-silent =
    { $addresses } شنیده می‌شود ولی در دسترس نیست، در حالی که دیگران هستند
    شاید دیوار آتشی آنجا همه‌چیز را می‌بندد.
doctor-neighbours-apart =
    این شبکه دستگاه‌ها را از هم جدا نگه می‌دارد، یا دیوارهای آتششان همه‌چیز را می‌بندند
    { $addresses } شنیده می‌شود ولی در دسترس نیست. از شبکه دیگری، مثلاً نقطه اتصال یک گوشی، یا از رله استفاده کنید.
doctor-neighbours-none =
    کسی شنیده نمی‌شود؛ یا کسی اینجا نیست، یا این شبکه نمی‌گذارد افراد همدیگر را پیدا کنند
    می‌توانید نشانی کسی را در تنظیمات بنویسید.
doctor-neighbours-here = شنیده‌شده: { $heard } · وصل: { $linked }
doctor-relays-unknown = معلوم نیست وضع رله‌هایتان چطور است
doctor-safety-on = ایمنی روشن است: آنچه روی این Wi-Fi نیست در دسترس نیست
doctor-tor-clock-ahead =
    ساعت { $off_ms } جلو است و Tor ساعت درست لازم دارد
    آن را درست کنید.
doctor-tor-clock-behind =
    ساعت { $off_ms } عقب است و Tor ساعت درست لازم دارد
    آن را درست کنید.
doctor-tor-clock =
    ساعت درست نیست و Tor ساعت درست لازم دارد
    آن را درست کنید.
doctor-tor-no-network =
    Tor شبکه‌ای پیدا نمی‌کند
    این رایانه را به یکی وصل کنید.
doctor-tor-blocked =
    از اینجا به Tor نمی‌شود رسید؛ شاید این شبکه جلویش را گرفته است
    از { $bridges } پل بگیرید و در بخش ایمنی وارد کنید.
doctor-tor-transport =
    برنامه‌ای که پل‌هایتان لازم دارند نیست: { $name }
    نصبش کنید: { $command }
doctor-tor-transport-unknown =
    برنامه‌ای که پل‌هایتان لازم دارند نیست
    برنامه { $name } را نصب کنید.
doctor-tor-missing-here =
    Tor روی این رایانه نیست
    از اینجا بگیرید: { $page }
doctor-tor-other-program =
    جایی که باید Tor باشد برنامه دیگری است: { $socks }
    آن را ببندید و Tor را باز کنید.
doctor-tor-silent =
    Tor در { $socks } جواب نمی‌دهد
    بازش کنید.
doctor-tor-unproved =
    هنوز از راه Tor در { $socks } به چیزی نرسیده‌ایم، و خودش نمی‌گوید کار می‌کند یا نه
    یک رله اضافه کنید، یا بگذارید torTalk از پورت کنترل Tor استفاده کند.
doctor-tor-fails =
    Tor پیش نمی‌رود
    { $error }
doctor-tor-folder =
    برنامه دیگری از Tor این torTalk استفاده می‌کند
    آن را ببندید.
doctor-tor-settings =
    با این تنظیمات نمی‌شود از Tor استفاده کرد
    { $error }
doctor-tor-unknown = Tor کار نمی‌کند
doctor-tor-works = Tor کار می‌کند
doctor-tor-starting = Tor در حال آماده شدن است: { $percent } %
doctor-network-not-trusted =
    ایمنی روشن است؛ برای همین روی { $interface } دنبال کسی نمی‌گردد
    اگر این شبکه مال شما یا دوستانتان است، به آن اعتماد کنید.
doctor-local-relay =
    { $url } روی یک شبکه محلی است که Tor به آن راه ندارد
    به شبکه‌ای که رله روی آن است اعتماد کنید، یا رله‌ای روی اینترنت به کار ببرید.
doctor-tor-missing =
    Tor روی این رایانه نیست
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
doctor-settings-wrong =
    در فایل تنظیمات اشتباهی هست
    { $error }

doctor-minutes = { $count } دقیقه
doctor-hours = { $count } ساعت
doctor-days = { $count } روز

doctor-relay = یک رله
