# model-translated

settings-restart = برخی تغییرات پس از اجرای دوباره اعمال می‌شوند.
settings-restart-now = اجرای دوباره torTalk
settings-restart-other = فرایند دیگری از torTalk از این نمایه استفاده می‌کند. برخی تغییرات پس از اجرای دوباره آن اعمال می‌شوند.

settings-own-id = شناسه torTalk شما با { $digits } شروع می‌شود
settings-own-id-means = اگر نام شما شبیه نام دیگری باشد، دیگران این را می‌بینند.
settings-name-long = این نام خیلی بلند است
settings-name-letters = این نام نویسه‌ای نامرئی دارد
settings-no-name = هنوز نامی ندارید

settings-people = حریم خصوصی
settings-visible-also = پنهان مخفی نامرئی حریم خصوصی دیده شدن
settings-visible-everyone-means = هر کس روی این شبکه باشد و torTalk داشته باشد نام شما را می‌بیند.
settings-visible-contacts-means = فقط مخاطبان می‌بینند شما که هستید. دیگران می‌توانند ببینند که torTalk در این رایانه اجرا می‌شود.
settings-visible-nobody-means = کسی روی این شبکه شما را پیدا نمی‌کند و شما هم کسی را پیدا نمی‌کنید. مخاطبانی که هم‌اکنون متصل‌اند متصل می‌مانند.
settings-visible-untrusted = ایمنی روشن است و هیچ شبکه‌ای اینجا مورد اعتماد نیست، پس اکنون کسی در نزدیکی شما را نمی‌بیند. نمایه‌های دیگر روی این رایانه همچنان می‌بینند.
settings-visible-no-discovery = تنظیمات شبکه شما کشف را در این شبکه خاموش کرده است، بنابراین افراد نزدیک پیدا نمی‌شوند. این گزینه همچنان برای هر کسی که به نشانی این رایانه وصل شود اعمال می‌شود.
settings-visible-no-tor = دیده‌شدن شما روی «هیچ‌کس» است و این از اتصال‌های تازه با مخاطبان از راه Tor هم جلوگیری می‌کند. بدون اتصال، پیام‌ها به رله یا مخاطب مشترکی که آن‌ها را برساند نیاز دارند.
settings-carry = رساندن پیام‌های مخاطبان
settings-carry-means = پیام‌های رمزگذاری‌شده ذخیره و اگر گیرنده هم مخاطب شما باشد فرستاده می‌شوند. شما نمی‌توانید آن‌ها را بخوانید. { $count ->
    [0] اکنون پیامی ذخیره نشده است.
   *[other] اکنون { $count } پیام ذخیره شده است.
}
settings-carry-count = این شمار رسیدها و به‌روزرسانی‌های کلید را هم در بر می‌گیرد.
settings-carry-off = پیام‌های ذخیره‌شده همچنان فرستاده می‌شوند، اما پیام تازه‌ای پذیرفته نمی‌شود.
settings-blocked-means = { $count ->
    [0] هیچ‌کس
    [one] یک نفر که پیام‌هایش نمی‌رسد
   *[other] { $count } نفر که پیام‌هایشان نمی‌رسد
}

settings-further = اتصال‌ها
settings-security = حفاظت
settings-computer = عمومی
settings-theme = پوسته
settings-theme-also = ظاهر تم رنگ تیره روشن شب
settings-theme-system = پیش‌فرض سیستم
settings-theme-light = روشن
settings-theme-dark = تیره
settings-animations = پویانمایی
settings-animations-also = حرکت جلوه کاهش انیمیشن
settings-animations-system = پیش‌فرض سیستم
settings-animations-on = روشن
settings-animations-off = خاموش
settings-size = سطح بزرگ‌نمایی
settings-size-also = اندازه بزرگ‌تر کوچک‌تر متن قلم
settings-size-means = با Ctrl + و Ctrl − هم می‌شود.
settings-clock = قالب ساعت
settings-clock-system = پیش‌فرض سیستم
settings-clock-12 = ۱۲ ساعته
settings-clock-24 = ۲۴ ساعته
settings-notifications-also = صدا زنگ هشدار پیام
settings-notifications-means = هر کس صفحه شما را ببیند می‌تواند آن‌ها را بخواند.
settings-notifications-all = نام و پیام
settings-notifications-names = فقط نام
settings-notifications-hidden = بدون نام و پیام
settings-notifications-off = خاموش
settings-autostart = اجرا هنگام ورود به سیستم
settings-background = ادامه اجرا در پس‌زمینه
settings-background-means = دریافت و رساندن پیام‌ها پس از بستن پنجره ادامه می‌یابد.

settings-passphrase-also = رمز عبور پسورد قفل محافظت
settings-passphrase-not-set = تعیین نشده: هر کس این رایانه را داشته باشد می‌تواند گفتگوهایتان را بخواند.
settings-passphrase-is-set = تعیین شده: تا وقتی torTalk بسته یا قفل است گفتگوهایتان محافظت می‌شوند.
settings-passphrase-copy = تعیین شده. نسخه‌ای قدیمی از گفتگوهایتان در { $folder } بدون گذرواژه باز می‌شود. اگر دیگر لازمش ندارید آن پوشه را حذف کنید.
settings-passphrase-old-copy = تعیین شده. نسخه‌ای قدیمی از گفتگوهایتان در { $folder } با گذرواژهٔ آن زمان باز می‌شود. اگر دیگر لازمش ندارید آن پوشه را حذف کنید.
settings-passphrase-copies = تعیین شده. نسخه‌های قدیمی گفتگوهایتان در { $folder } با گذرواژهٔ آن زمان باز می‌شوند، یا اگر گذرواژه‌ای نداشته‌اند بدون آن. اگر دیگر لازمشان ندارید آن پوشه‌ها را حذف کنید.
settings-passphrase-other = فرایند دیگری از torTalk از این نمایه استفاده می‌کند. برای تغییر گذرواژه یا قفل کردن torTalk آن را ببندید.
settings-passphrase-set = گذاشتن…
settings-passphrase-change = تغییر…
settings-passphrase-old = گذرواژه کنونی
settings-passphrase-weak = آسان حدس زده می‌شود. چند کلمه بی‌ربط به هم بهتر است.
settings-passphrase-fair = سخت حدس زده می‌شود. با یک کلمه دیگر قوی‌تر می‌شود.
settings-passphrase-strong = خیلی سخت حدس زده می‌شود
settings-passphrase-removing = بدون گذرواژه هر کس این رایانه را داشته باشد می‌تواند گفتگوهایتان را بخواند.
settings-passphrase-remove-it = برداشتن…
settings-passphrase-show = نمایش
settings-passphrase-hide = پنهان کردن
settings-lock = قفل

settings-recovery-title = بازیابی
settings-recovery-also = گم شدن دزدی کاغذ کلید دستگاه تازه
settings-recovery-none = هنوز ساخته نشده است. اگر این رایانه گم یا دزدیده شود، هویت شما را به مخاطبانتان ثابت می‌کند.
settings-recovery-there = ساخته شده است. برگه بازیابی را در جایی امن و دور از این رایانه نگه دارید.
settings-recovery-other = فرایند دیگری از torTalk از این نمایه استفاده می‌کند. اول آن را ببندید.
settings-recovery-begin = بازیابی…
settings-recovery-group = گروه { $group } کد را بررسی کنید
settings-stolen-means = کسی به این رایانه دسترسی داشته یا نسخه‌ای از نمایه شما دارد و می‌تواند خود را جای شما جا بزند.
settings-stolen-none = بدون کد بازیابی نمی‌توانید هویتتان را به مخاطبان ثابت کنید. خودتان به هر کدام هشدار دهید و نمایه جدیدی بسازید.
settings-stolen-text = کلید، دعوت‌نامه و کد بازیابی جدید می‌گیرید و مخاطبان و گفتگوها می‌مانند. مخاطبانی که پس از ساختن برگه بازیابی با شما در تماس بوده‌اند خودکار به کلید جدید می‌روند. دیگران، از جمله کسانی که شما را با کدی که جایگزین کرده‌اید می‌شناختند، درخواستی می‌گیرند. وقتی ایمنی روشن است، این درخواست به رله یا شبکه‌ای که هر دو به آن اعتماد دارید نیاز دارد. کد برگه بازیابی را وارد کنید.
settings-stolen-now = جایگزینی کلید
settings-stolen-greeting = کلید قدیمی‌ام دزدیده شده است. این کلید جدید من است.
settings-stolen-sends = به مخاطبان مسدودشده خبر داده نمی‌شود و ممکن است همچنان به کلید قدیمی اعتماد کنند. هر مخاطب دیگر این پیام را بدون زمان‌سنج از شما دریافت می‌کند: «{ $text }»
settings-lost-means = مخاطبانی که آنجا داشتید اینجا شما را می‌شناسند.

settings-relays-also = سرور اینترنت
settings-relay-wrong-onion = نشانی کامل onion و درگاه آن را بدون https:// وارد کنید
settings-relay-plain = این نشانی رمزگذاری نشده است. از https:// استفاده کنید یا در پایین اتصال بدون رمزگذاری را مجاز کنید.
settings-relay-key = کلید سنجاق‌شده: { $key }…
settings-relay-insecure = اتصال بدون رمزگذاری مجاز است
settings-relay-open = اجازه اتصال بدون رمزگذاری
settings-relay-open-means = دیگران در شبکه می‌بینند که از این رله استفاده می‌کنید، اما نوشته‌هایتان را نه.
settings-relay-fill-in = وارد کردن این نشانی در پایین
settings-relay-superseded = وقتی رله‌ای که خودتان افزوده‌اید شما را بپذیرد، مخاطبان دیگر از این استفاده نمی‌کنند.
settings-relay-adopted-no-tls = از اتصال رمزگذاری‌شده پشتیبانی نمی‌کند. نشانی را بررسی کنید یا از مدیر رله نشانی onion بخواهید. برای استفادهٔ بدون رمزگذاری، آن را با نشانی http اضافه کنید.
settings-ways = اتصال‌ها
settings-way-onion = از راه Tor، هر دو نشانی IP پنهان
settings-way-tor = از راه Tor
settings-way-network = در همین رایانه یا شبکه محلی
settings-way-direct = از اینترنت بدون Tor، نشانی IP آشکار
settings-way-other = مسیر دیگر
settings-way-stranger = { $name } (مخاطب نیست)
settings-way-other-relay = { $name } (رلهٔ شخص دیگر)
settings-way-down = وصل نیست. { $way }
settings-way-none = هیچ مسیری مجاز نیست
settings-other-ways = استفاده از مدارهای جدید Tor
settings-tor-off = الان استفاده نمی‌شود
settings-tor-starting = در حال اتصال · { $percent } %
settings-tor-private = متصل، اجراشده توسط torTalk
settings-tor-running = متصل، با Tor در { $at }
settings-tor-fails = متصل نیست
settings-service = اتصال بدون رله
settings-service-up = مخاطبانی که از Tor استفاده می‌کنند و نشانی onion شما را دارند از راه Tor به شما دسترسی دارند.
settings-service-soon = مخاطبان به‌زودی از راه Tor به شما می‌رسند.
settings-service-relays = مخاطبان فقط از راه رله‌ها به شما دسترسی دارند: این Tor به torTalk اجازه میزبانی سرویس onion نمی‌دهد.
settings-last-error = آخرین خطا
settings-networks = شبکه‌های کنونی
settings-networks-means = وقتی ایمنی روشن است، شما و افراد نزدیک فقط در شبکه‌های مورد اعتمادتان یکدیگر را پیدا می‌کنید. زیر هر شبکه، نشانی MAC روتر یا محدوده IP آن آمده است.
settings-networks-earlier = شبکهٔ دارای مسیریاب مورد اعتماد می‌ماند و وقتی دوباره به آن وصل شوید اینجا دیده می‌شود. شبکهٔ بدون مسیریاب، که با بازهٔ IP نشان داده می‌شود، فقط تا قطع شدن یا توقف، قفل شدن یا تغییر کلیدهای torTalk مورد اعتماد است.
settings-trust-unknown = نشانی مسیریاب هنوز معلوم نیست
settings-trust = اعتماد به شبکه روی { $name }
settings-bridges = پل‌ها
settings-bridges-means = پل‌ها در شبکه‌هایی که Tor را مسدود می‌کنند شما را به آن وصل می‌کنند. از { $page } پل بگیرید و اینجا بچسبانید.
settings-bridge-wrong = پلی پیدا نشد. خط پل نشانی‌ای دارد، مثل 192.0.2.7:443

settings-advanced = پیشرفته
settings-more-means = پورت، رابط‌های شبکه، نشانی‌های IP ثابت
settings-port = پورت
settings-port-any = خودکار
settings-port-means = torTalk روی پورت { $port } گوش می‌دهد.
settings-port-none = torTalk روی هیچ پورتی گوش نمی‌دهد.
settings-port-wrong = پورت عددی است از 1024 تا 65535
settings-interfaces = انتخاب خودکار رابط‌های شبکه
settings-interfaces-on = برای افراد نزدیک همه رابط‌ها جز تونل‌ها و رابط‌های مجازی به کار می‌روند. رله‌ها و Tor از مسیرهای سیستم پیروی می‌کنند.
settings-interfaces-off = افراد نزدیک فقط روی رابط‌های انتخاب‌شده در زیر پیدا می‌شوند. رله‌ها، Tor و نشانی‌های دیگر از مسیرهای سیستم پیروی می‌کنند.
settings-interface-gone = فعلاً در دسترس نیست
settings-peers = اتصال با نشانی
settings-peers-means = برای شبکه‌هایی که شناسایی خودکار در آن‌ها کار نمی‌کند.
settings-peers-unused = تا وقتی برای هیچ‌کس قابل مشاهده نیستید، از این نشانی‌ها استفاده نمی‌شود.
settings-peers-reveal = هر کسی که در نشانی IP افزودهٔ شما باشد می‌فهمد شما کیستید، حتی یک غریبه.
settings-peer-name-unused = استفاده نمی‌شود: جست‌وجوی نام میزبان Tor را دور می‌زند
settings-peer-address = نشانی و پورت
settings-peer-wrong = نشانی را به این شکل وارد کنید: 192.168.1.7:45454
settings-peer-add = افزودن
settings-peer-remove = حذف { $address }
settings-hello = رسید تحویل درخواست‌های مخاطب
settings-hello-on = فرستنده‌ای که به شما متصل است می‌بیند که درخواستش رسیده است. تا نپذیرید، رسیدی از راه رله فرستاده نمی‌شود.
settings-hello-off = تا نپذیرید فرستنده رسیدی نمی‌گیرد. با این حال ممکن است ببینند که دستگاه شما درخواست را گرفته است.

settings-about = درباره
settings-folder = پوشه نمایه
settings-folder-show = باز کردن
settings-credits-own = torTalk نرم‌افزار آزاد است، با هر یک از این مجوزها
settings-credits-others = قلم‌ها و نمادها
settings-credits-parts = کتابخانه‌های شخص ثالث

settings-network = عیب‌یابی شبکه
settings-network-looking = در حال بررسی…
settings-network-again = بررسی دوباره
settings-network-relay = مشکل در رله { $url }
settings-network-add = افزودن مخاطب با دعوت‌نامه
settings-network-looked = نتایج آخرین بررسی
settings-network-people = { $count ->
   *[other] متصل به { $count } نفر
}
settings-network-fine = مشکلی در این رایانه یا شبکه‌اش پیدا نشد.
settings-network-nobody = کسی در نزدیکی وصل نیست
settings-network-alone = مشکلی پیدا نشد. هر کس در این شبکه torTalk را باز کند خودکار نمایش داده می‌شود، مگر پنهان یا مسدود باشد.
settings-network-now = وضعیت کنونی
settings-network-friends = مخاطبان متصل
settings-network-no-friend = فعلاً هیچ‌کس
settings-network-strangers = { $count ->
    [0] کس دیگری در نزدیکی نیست
   *[other] { $count } نفر دیگر در نزدیکی
}
settings-network-relays = { $up } از { $all } متصل است
settings-network-carried = { $count ->
    [0] پیامی از دیگران همراهتان نیست
    [one] یک پیام از دیگران همراهتان است
   *[other] { $count } پیام از دیگران همراهتان است
}
settings-network-waiting = در انتظار ارسال از این رایانه: { $count } (پیام، رسید و به‌روزرسانی کلید).

settings-erase-means = پاک کردن این نمایه از این رایانه: کلیدها، مخاطبان و پیام‌ها
settings-erase-what = کلیدها، مخاطبان، پیام‌ها، پیش‌نویس‌ها و تنظیمات این نمایه از این رایانه پاک می‌شوند. این کار برگشت‌پذیر نیست.
settings-erase-forgot = این نمایه بدون گذرواژه‌اش باز نمی‌شود. اگر نسخهٔ پشتیبان دارید، لغو کنید و آن را بازیابی کنید. وگرنه می‌توانید نمایه را حذف کنید و از نو شروع کنید. با برگهٔ بازیابی، سپس در تنظیمات «{ $lost }» را انتخاب کنید.
settings-erase-backups = نسخه‌های پشتیبان، گفتگوهای برون‌بری‌شده، نمایه‌های دیگر و فایل‌ها، دعوت‌نامه‌ها و کدهای بازیابی‌ای که ذخیره کرده‌اید حذف نمی‌شوند.
settings-erase-copy = نمایه‌ای که هنگام بازیابی به { $folder } منتقل شده هم پاک می‌شود.
settings-erase-shared = برنامهٔ دیگری که این نمایه را باز کرده متوقف می‌شود.
settings-erase-busy = در حال حذف همه‌چیز…
settings-erase-done = نمایه حذف شد.
settings-erase-gone = نمایه حذف یا جابه‌جا شده است.
settings-erase-foreign = نمایه حذف شد. فایل‌هایی از پوشهٔ آن که مال torTalk نیستند باقی ماندند.
settings-erase-linked = نمایه حذف شد، اما برخی فایل‌ها پیوند سخت دیگری دارند و محتوایشان آنجا مانده است.
