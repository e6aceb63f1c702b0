# model-translated

settings-save = ذخیره

settings-restart = بخشی از این‌ها وقتی اثر می‌کند که torTalk از نو باز شود.
settings-restart-now = باز کردن torTalk از نو
settings-restart-other = برنامه دیگری torTalk را برای این پنجره اجرا می‌کند. بخشی از این‌ها وقتی اثر می‌کند که آن برنامه از نو باز شود.

settings-name = نام شما
settings-name-means = دیگران این نام و این رنگ‌ها را می‌بینند
settings-name-long = برای نام زیادی بلند است
settings-name-letters = حرفی در آن هست که دیده نمی‌شود
settings-no-name = هنوز نامی ندارید

settings-people = افراد
settings-visible = چه کسی اینجا مرا می‌بیند
settings-visible-also = پنهان مخفی نامرئی حریم خصوصی دیده شدن
settings-visible-everyone = همه
settings-visible-contacts = مخاطبان
settings-visible-nobody = هیچ‌کس
settings-visible-everyone-means = هر کس روی این Wi-Fi باشد و torTalk داشته باشد نام شما را می‌بیند.
settings-visible-contacts-means = فقط مخاطبان می‌بینند شما که هستید. دیگران می‌توانند ببینند که torTalk در این رایانه اجرا می‌شود.
settings-visible-nobody-means = کسی روی این Wi-Fi شما را پیدا نمی‌کند و شما هم کسی را پیدا نمی‌کنید.
settings-visible-untrusted = ایمنی روشن است و هیچ شبکه‌ای اینجا مورد اعتماد نیست، پس اکنون کسی در نزدیکی شما را نمی‌بیند.
settings-carry = بردن پیام‌های دوستان
settings-carry-means = پیام‌ها بسته‌اند و نمی‌توانید بخوانیدشان. { $count ->
    [0] الان هیچ پیامی همراهتان نیست.
    [one] الان یکی همراهتان است.
   *[other] الان { $count } تا همراهتان است.
}
settings-read = رسید خواندن
settings-read-on = مخاطبان می‌بینند که پیامشان را خوانده‌اید.
settings-read-off = مخاطبان می‌بینند که پیام رسیده، اما نه اینکه آن را خوانده‌اید.
settings-blocked = افراد مسدودشده
settings-blocked-means = { $count ->
    [0] هیچ‌کس
    [one] یک نفر که پیام‌هایش نمی‌رسد
   *[other] { $count } نفر که پیام‌هایشان نمی‌رسد
}
settings-unblock = رفع مسدودی

settings-computer = این رایانه
settings-theme = ظاهر
settings-theme-also = پوسته رنگ تیره روشن شب
settings-theme-system = مثل سیستم
settings-theme-light = روشن
settings-theme-dark = تیره
settings-animations = پویانمایی
settings-animations-also = حرکت جلوه کاهش انیمیشن
settings-animations-system = مثل سیستم
settings-animations-on = روشن
settings-animations-off = خاموش
settings-size = اندازه
settings-size-also = بزرگ‌نمایی بزرگ‌تر کوچک‌تر متن قلم
settings-size-means = با Ctrl + و Ctrl − هم می‌شود.
settings-language = زبان
settings-language-system = مثل سیستم
settings-clock = قالب ساعت
settings-clock-system = مثل سیستم
settings-clock-12 = ۱۲ ساعته
settings-clock-24 = ۲۴ ساعته
settings-notifications = اعلان‌ها
settings-notifications-also = صدا زنگ هشدار پیام
settings-notifications-means = آنچه دیگران با دیدن صفحه شما می‌بینند.
settings-notifications-all = فرستنده و متن پیام
settings-notifications-names = فقط فرستنده
settings-notifications-hidden = بدون نام
settings-notifications-off = هیچ
settings-autostart = باز شدن با روشن شدن رایانه
settings-background = ادامه کار پس از بستن پنجره
settings-background-means = پیام‌ها می‌رسند و پیام‌های دوستان را هم می‌برید.

settings-passphrase = گذرواژه
settings-passphrase-also = رمز عبور پسورد قفل محافظت
settings-passphrase-not-set = تعیین نشده: هر کس این رایانه را داشته باشد می‌تواند گفتگوهایتان را بخواند.
settings-passphrase-is-set = تعیین شده: تا وقتی torTalk بسته یا قفل است گفتگوهایتان محافظت می‌شوند.
settings-passphrase-other = برنامه دیگری این نمایه را باز کرده است. برای تغییر گذرواژه یا قفل کردن torTalk آن را ببندید.
settings-passphrase-set = گذاشتن…
settings-passphrase-change = تغییر…
settings-passphrase-old = گذرواژه کنونی
settings-passphrase-new = گذرواژه تازه
settings-passphrase-again = تکرار گذرواژه
settings-passphrase-differs = این دو یکی نیستند
settings-passphrase-weak = آسان حدس زده می‌شود. چند کلمه بی‌ربط به هم بهتر است.
settings-passphrase-fair = سخت حدس زده می‌شود. با یک کلمه دیگر مطمئن می‌شود.
settings-passphrase-strong = خیلی سخت حدس زده می‌شود
settings-passphrase-lost = اگر فراموشش کنید، دیگر هیچ‌کس نمی‌تواند گفتگوهایتان را باز کند.
settings-passphrase-removing = بدون گذرواژه هر کس این رایانه را داشته باشد می‌تواند گفتگوهایتان را بخواند.
settings-passphrase-set-now = گذاشتن گذرواژه
settings-passphrase-change-now = تغییر گذرواژه
settings-passphrase-remove = برداشتن گذرواژه
settings-passphrase-remove-it = برداشتن…
settings-passphrase-show = نمایش
settings-passphrase-hide = پنهان کردن
settings-lock = قفل
settings-lock-now = قفل کن
settings-lock-means = تا گذرواژه را دوباره وارد نکنید چیزی ارسال یا دریافت نمی‌شود.

settings-recovery-title = گم‌شده یا دزدیده‌شده
settings-recovery = کد بازیابی
settings-recovery-also = گم شدن دزدی کاغذ کلید دستگاه تازه
settings-recovery-none = روی کاغذ، اگر این رایانه گم یا دزدیده شود، به مخاطبانتان ثابت می‌کند که خودتان هستید. هنوز کدی ندارید.
settings-recovery-there = یک کد دارید. کاغذ را جایی نگه دارید که کسی پیدایش نکند، و نه کنار این رایانه.
settings-recovery-other = برنامه دیگری torTalk را برای این پنجره اجرا می‌کند. اول آن را ببندید.
settings-recovery-make = ساختن کد
settings-recovery-another = کد دیگر…
settings-recovery-another-means = مخاطبانی که کد اول را می‌شناسند هیچ کد دیگری را باور نمی‌کنند. فقط اگر کاغذ گم شده کد دیگری بسازید: برای کسانی خوب است که از این پس اضافه می‌کنید.
settings-recovery-another-now = ساختن کد دیگر
settings-recovery-code = کد بازیابی
settings-recovery-address = نشانی من
settings-recovery-begin = چه باید کرد…
settings-recovery-group = گروه { $group } را دوباره نگاه کنید
settings-recovery-wrong = همه گروه‌ها را با کاغذتان مقایسه کنید
settings-stolen = کس دیگری می‌تواند به نام من بنویسد
settings-stolen-means = این رایانه دست کس دیگری بوده، یا کسی از نمایه‌تان رونوشت دارد.
settings-stolen-none = هیچ چیز به مخاطبانتان ثابت نمی‌کند که خودتان هستید. خودتان به تک‌تکشان بگویید و با نمایه‌ای تازه شروع کنید.
settings-stolen-text = نشانی تازه و کد بازیابی تازه می‌گیرید. مخاطبان و گفتگوها می‌مانند. مخاطبانتان خودبه‌خود دنبالتان می‌آیند و کسی را که با کلید قدیمی بیاید نمی‌پذیرند. کد روی کاغذتان را بنویسید.
settings-stolen-now = بستن راه بر دیگری
settings-stolen-greeting = کلید قدیمی‌ام دست کس دیگری است. این کلید تازه من است.
settings-lost = دستگاه دیگری را گم کرده‌ام
settings-lost-means = مخاطبانی که آنجا داشتید اینجا شما را می‌شناسند.
settings-lost-text = آنچه روی کاغذ دستگاه گم‌شده است بنویسید. سپس مخاطبانتان را با دعوت‌نامه‌هایشان اضافه کنید، یا ببینیدشان.
settings-lost-address = نشانی روی کاغذ
settings-lost-now = مرا بشناسند

settings-further = دورتر
settings-relays = رله‌ها
settings-relays-also = سرور اینترنت
settings-relays-none = پیام‌هایتان را نگه می‌دارند تا افراد برگردند. هنوز رله‌ای ندارید.
settings-relays-means = پیام‌هایتان را نگه می‌دارند تا افراد برگردند. { $count ->
    [0] الان هیچ‌کدام در دسترس نیست.
    [one] الان یکی در دسترس است.
   *[other] الان { $count } تا در دسترس است.
}
settings-relays-most = بیشتر از چهار رله نمی‌شود.
settings-relay-address = نشانی رله
settings-relay-wrong = آن را این‌طور بنویسید: https://relay.example:8443
settings-relay-plain = شاید دیگران در راه گوش بدهند. با https:// بنویسید، یا پایین اجازه بدهید.
settings-relay-twice = این رله را از قبل دارید
settings-relay-add = افزودن
settings-relay-remove = حذف { $url }
settings-relay-key = با کلیدش شناخته می‌شود: { $key }…
settings-relay-insecure = شاید دیگران در راه آن گوش بدهند
settings-relay-open = اجازه اتصال بدون رمزگذاری
settings-relay-open-means = دیگران در شبکه می‌بینند که از این رله استفاده می‌کنید، اما نوشته‌هایتان را نه.
settings-relay-adopted = { $how }. همراه یک دعوت‌نامه آمده است.
settings-relay-up = در دسترس
settings-relay-connecting = در حال جستجوی آن
settings-relay-safety = گواهی معتبری ندارد؛ برای همین تا ایمنی روشن است استفاده نمی‌شود
settings-relay-no-tor = فقط از راه Tor در دسترس است که الان کار نمی‌کند
settings-relay-not-dialled = فقط از راه Tor در دسترس است که وقتی ایمنی روشن است، یا برای رله‌هایی که خودتان افزوده‌اید، به کار می‌رود
settings-relay-refused = فعلاً رله‌ای آنجا کار نمی‌کند
settings-relay-silent = جواب نمی‌دهد
settings-relay-no-way = از این شبکه راهی به آن نیست
settings-relay-no-address = این نشانی پیدا نشد. ببینید درست نوشته شده باشد.
settings-relay-unreachable = در دسترس نیست
settings-relay-other-key = کلیدش با قبل فرق دارد. پیش از اعتماد، از کسی که اداره‌اش می‌کند بپرسید.
settings-relay-no-relay = آنچه آنجا جواب می‌دهد رله نیست
settings-relay-not-private = دیگران می‌توانستند در راه گوش بدهند؛ برای همین استفاده نمی‌شود
settings-relay-clock = ساعت این رایانه درست نیست و گواهی آن را نمی‌شود سنجید. ساعت را درست کنید.
settings-relay-expired = گواهی آن منقضی شده است. ببینید ساعت این رایانه درست است یا نه؛ اگر درست است، از کسی که اداره‌اش می‌کند بخواهید گواهی را تازه کند.
settings-relay-not-yet-valid = گواهی آن هنوز معتبر نیست. از کسی که اداره‌اش می‌کند بپرسید ساعتش درست است یا نه.
settings-relay-other-name = گواهی آن برای نام دیگری است. نشانی را دقیقاً همان‌طور که گرفته‌اید بنویسید.
settings-relay-unknown-issuer = کسی که این رایانه به او اعتماد دارد گواهی آن را تأیید نمی‌کند. از کسی که اداره‌اش می‌کند گواهی دیگری یا نشانی onion بخواهید.
settings-relay-no-tls = راه را رمز نمی‌کند و دیگران می‌توانند گوش بدهند. ببینید نشانی درست است یا نه، یا نشانی onion آن را بخواهید.
settings-relay-other-tls = رمزنگاری آن خیلی قدیمی است. از کسی که اداره‌اش می‌کند بخواهید آن را به‌روز کند.
settings-relay-in-the-clear = با http:// دیگران می‌توانند در راه گوش بدهند؛ برای همین استفاده نمی‌شود. اگر گواهی دارد با https:// بنویسید.
settings-relay-no-authorities = این رایانه به هیچ گواهی‌ای اعتماد ندارد. آن‌ها را نصب کنید، معمولاً با بسته ca-certificates.
settings-relay-full = دیگر کسی را نمی‌پذیرد. رله دیگری به کار ببرید یا از کسی که اداره‌اش می‌کند بپرسید
settings-ways = اتصال‌ها از کدام راه می‌روند
settings-way-onion = از راه Tor، پنهان در هر دو سو
settings-way-tor = از راه Tor
settings-way-network = روی این Wi-Fi
settings-way-direct = از اینترنت باز، جایی که دیگران می‌بینند کجایید
settings-way-other = از راهی دیگر
settings-way-down = وصل نیست. { $way }
settings-other-ways = رفتن از راه‌های دیگر Tor
settings-tor-off = الان استفاده نمی‌شود
settings-tor-starting = در حال آماده شدن · { $percent } %
settings-tor-private = کار می‌کند؛ torTalk آن را باز کرده است
settings-tor-running = کار می‌کند، در { $at }
settings-tor-fails = متصل نیست
settings-service = بدون رله
settings-service-up = مخاطبان از راه Tor به شما می‌رسند.
settings-service-soon = مخاطبان به‌زودی از راه Tor به شما می‌رسند.
settings-service-relays = مخاطبان فقط از راه رله‌ها به شما می‌رسند: این Tor بیشتر اجازه نمی‌دهد.
settings-last-error = آخرین چیزی که درست پیش نرفت
settings-networks = شبکه‌ها
settings-networks-means = تا ایمنی روشن است، افراد روی همان Wi-Fi فقط جایی شما را پیدا می‌کنند، و شما آن‌ها را، که به آن اعتماد دارید.
settings-trust = اعتماد به { $name }
settings-bridges = پل‌ها
settings-bridges-means = راه‌هایی به Tor برای شبکه‌هایی که جلویش را می‌گیرند. از { $page } بگیرید و اینجا بچسبانید.
settings-bridge-wrong = در این پلی نیست. در پل یک نشانی هست، مثل 192.0.2.7:443

settings-advanced = پیشرفته
settings-more-means = پورت، شبکه‌ها، نشانی افراد
settings-port = پورت
settings-port-any = هر کدام که آزاد است
settings-port-means = torTalk روی درگاه { $port } گوش می‌دهد.
settings-port-none = torTalk روی هیچ درگاهی گوش نمی‌دهد.
settings-port-wrong = پورت عددی است از 1024 تا 65535
settings-interfaces = استفاده از همه شبکه‌های مناسب
settings-interfaces-on = همه شبکه‌ها جز تونل‌ها و شبکه‌های مجازی به کار می‌روند.
settings-interfaces-off = فقط شبکه‌های انتخاب‌شده در زیر به کار می‌روند.
settings-interface-gone = فعلاً نیست
settings-peers = افراد با نشانی ثابت
settings-peers-means = برای شبکه‌ای که افراد در آن خودبه‌خود یکدیگر را پیدا نمی‌کنند.
settings-peer-address = نشانی و پورت
settings-peer-wrong = آن را این‌طور بنویسید: 192.168.1.7:45454
settings-peer-add = افزودن
settings-peer-remove = حذف { $address }
settings-hello = خبر دادن به غریبه‌ها که سلامشان رسید
settings-hello-on = غریبه‌ها می‌بینند که درخواستشان رسیده است.
settings-hello-off = تا نپذیرید غریبه‌ها رسیدی نمی‌گیرند.

settings-about = درباره
settings-folder = جای گفتگوهایتان
settings-folder-show = نمایش
settings-version = نسخه { $version }
settings-credits = ساخته‌های دیگران
settings-credits-own = torTalk آزاد است، با این مجوز یا آن یکی، هر طور بخواهید
settings-credits-others = قلم‌ها و تصویرها
settings-credits-parts = بخش‌هایی که دیگران نوشته‌اند

settings-network = چرا کسی را نمی‌بینم؟
settings-network-looking = در حال گشتن
settings-network-again = گشتن دوباره
settings-network-add = افزودن یک نفر با دعوت‌نامه
settings-network-looked = آنچه همین الان بررسی شد
settings-network-people = { $count ->
    [one] یک نفر را می‌بینید
   *[other] { $count } نفر را می‌بینید
}
settings-network-fine = نه در این رایانه و نه در شبکه‌اش چیزی سر راه نیست.
settings-network-nobody = کس دیگری اینجا نیست
settings-network-alone = چیزی سر راه نیست. هر کس روی این Wi-Fi torTalk را باز کند خودش پیدا می‌شود.
settings-network-now = همین الان
settings-network-friends = مخاطبانی که اینجا هستند
settings-network-no-friend = فعلاً هیچ‌کس
settings-network-strangers = { $count ->
    [0] کس دیگری اینجا نیست
    [one] یک نفر دیگر هم اینجاست
   *[other] { $count } نفر دیگر هم اینجا هستند
}
settings-network-relays = { $up } از { $all } در دسترس است
settings-network-carried = { $count ->
    [0] پیامی از دیگران همراهتان نیست
    [one] یک پیام از دیگران همراهتان است
   *[other] { $count } پیام از دیگران همراهتان است
}
settings-network-waiting = { $count ->
    [0] همه پیام‌های شما در راه‌اند یا رسیده‌اند.
    [one] یکی از پیام‌های شما هنوز فقط روی این رایانه است.
   *[other] { $count } تا از پیام‌های شما هنوز فقط روی این رایانه است.
}
