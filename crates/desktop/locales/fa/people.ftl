# model-translated

people-start-welcome = به torTalk خوش آمدید
people-start-what = پیام‌رسانی خصوصی با رمزنگاری سرتاسری، برای افراد نزدیک و دور.
people-start-text = بدون حساب، بدون شماره تلفن، بدون نیاز به اینترنت.
people-name-unseen = در این نام نویسه‌ای هست که دیده نمی‌شود. نام را از نو بنویسید.

people-choose-title = یک نمایه انتخاب کنید
people-choose-text = روی این رایانه چند نمایه هست.

people-lock-text = پیام‌هایتان را روی این رایانه باز می‌کند.
people-lock-profile = نمایه: { $name }
people-lock-elsewhere = برنامهٔ دیگری این نمایه را باز کرده است و تا بسته نشود، پیام‌های شما بدون گذرواژه خواندنی است.
people-lock-node-stopped = برنامه‌ای که این نمایه را اجرا می‌کرد متوقف شده است، پس torTalk برای ادامه به گذرواژه نیاز دارد.
people-lock-show = نمایش گذرواژه
people-lock-hide = پنهان کردن گذرواژه
people-lock-forgot = گذرواژه‌ام را فراموش کرده‌ام
people-locking = در حال قفل کردن…

people-damaged-title = پایگاه داده آسیب دیده است
people-damaged-text = پروندهٔ مخاطبان و پیام‌های شما پیدا نمی‌شود یا بخشی از آن خوانده نمی‌شود. اگر جابه‌جایش کرده‌اید، آن را برگردانید و دوباره تلاش کنید. کلید هویت شما سالم است.
people-damaged-contacts = مخاطبان: { $saved } قابل بازیابی، { $lost } از دست رفته
people-damaged-messages = پیام‌ها: { $saved } قابل بازیابی، { $lost } از دست رفته
people-damaged-unknown = تعداد نامعلوم
people-damaged-after = پیوست‌ها، درخواست‌های تماس و تنظیمات گفتگو مانند زمان‌سنج‌ها هم ممکن است از دست رفته باشند. سپس از مخاطبانِ بازیابی‌شده خواسته می‌شود پیام‌های ازدست‌رفتهٔ ۷ روز گذشته را دوباره بفرستند، جز آن‌هایی که از یک پیام حذف‌شده قدیمی‌ترند. پروندهٔ آسیب‌دیده کنار پروندهٔ تازه می‌ماند.
people-damaged-add = گفتگوی مخاطبِ ازدست‌رفته پنهان می‌ماند تا دوباره او را بیفزایید. torTalk همچنین فراموش می‌کند که او مسدود بوده یا کلیدش باطل شده است.
people-damaged-go = ترمیم و ادامه
people-damaged-busy = در حال ترمیم…
people-repaired = پایگاه‌دادهٔ شما تعمیر شد.
people-repaired-aside = حذف یک پیام آن را از نسخهٔ آسیب‌دیده پاک نمی‌کند. وقتی مطمئن شدید چیزی کم نیست، پرونده‌هایی را که در نامشان «.damaged» دارند از پوشهٔ نمایه حذف کنید.

people-broken-port = استفاده از درگاه خودکار
people-broken-copy = کپی جزئیات خطا
people-broken-folder = باز کردن پوشه نمایه

people-add-share = دعوت‌نامه‌تان را بفرستید
people-add-enter = دعوت‌نامه او را وارد کنید
people-add-paste = دعوت‌نامه یا پیوند گروه را بچسبانید
people-add-ask = این شخص افزوده شود؟
people-add-ask-named = { $name } افزوده شود؟
people-add-unusable = نمی‌توانید از این دعوت‌نامه استفاده کنید
people-add-name-offer = گذاشتن نام مستعار
people-add-turn-round = به جای آن دعوت‌نامه خودتان را بفرستید
people-invite-copied = دعوت‌نامه شما کپی شد.
people-code-more = راه‌های دیگر هم‌رسانی
people-code-copy-plain = کپی بدون پیوند وب
people-code-replace = جایگزینی دعوت‌نامه…
people-code-larger = نمایش بزرگ‌تر کد QR
people-code-copy-picture = کپی تصویر
people-code-as-picture = کپی به‌صورت تصویر
people-code-save = ذخیره تصویر…
people-code-print = چاپ
people-code-on-paper = چاپ…
people-add-offered = استفاده از دعوت‌نامهٔ تازه‌بازشده
people-add-camera-wait = دوربین دارد روشن می‌شود…
people-add-clipboard = چسباندن تصویر
people-add-drop-hint = یا تصویر کد QR آن را اینجا رها کنید.
people-add-found-local = این دعوت‌نامه رله‌ای ندارد، پس درخواست شما فقط در همان شبکه، با کسانی که پیام حمل می‌کنند یا با فلش می‌رسد.
people-add-found-near = این دعوت‌نامه کوتاه است و فقط وقتی کار می‌کند که صاحبش نزدیک باشد.
people-add-name = نام مستعار
people-add-words = پیام
people-add-words-long = این پیام برای درخواست مخاطب خیلی بلند است. بقیه را پس از پذیرش بفرستید.
people-add-relay = شما رله ندارید، پس torTalk می‌کوشد پیام‌ها را از رلهٔ این دعوت‌نامه دریافت کند. وقتی ایمنی خاموش است نشانی IP شما را می‌بیند. همهٔ مخاطبان شما از آن استفاده خواهند کرد.
people-add-relay-onion = رلهٔ این دعوت‌نامه فقط از راه Tor در دسترس است. اگر رله ندارید، torTalk شاید آن را رلهٔ شما کند.
people-near-text = در نزدیکی، بدون نیاز به دعوت‌نامه
people-dropped-friend = { $name }، از قبل در مخاطبان
people-dropped-mine = دعوت‌نامه خودتان
people-dropped-blocked = کسی که مسدودش کرده‌اید
people-dropped-nothing = بدون دعوت‌نامه
people-drop = تصویر کد QR را اینجا رها کنید

people-invite-cut = آخر این دعوت‌نامه افتاده است. دوباره کاملش را کپی کنید.
people-invite-behind = بعد از این دعوت‌نامه چیز دیگری هم هست. فقط خود دعوت‌نامه را کپی کنید.
people-invite-several = در این متن دو دعوت‌نامهٔ متفاوت هست. فقط آن را که می‌خواهید کپی کنید.
people-invite-newer = این دعوت‌نامه از نسخه تازه‌تر torTalk است. برای استفاده از آن torTalk خود را به‌روز کنید.

people-request-wordless = همراهش چیزی ننوشته است.
people-request-gone-text = به آن پاسخ داده شده یا منقضی شده است.
people-request-blocked-text = هیچ پیامی از او به شما نمی‌رسد و نمی‌تواند دوباره درخواست کند.
people-request-unblock = رفع مسدودی

people-hello-wants = «{ $name }» نزدیک شماست و شما را اضافه کرده
people-hello-wants-nameless = کسی بدون نام نزدیک شماست و شما را اضافه کرده
people-hello-accept-learn = راه رسیدن به شما را می‌فهمد و می‌توانید به هم پیام بدهید.
people-hello-gone = دیگر نزدیک شما نیست
people-hello-gone-text = وقتی برگردد، او را در فهرست می‌بینید.
people-hello-hidden = دیگر نشان داده نمی‌شود

people-verify-wait = در حال بارگذاری…
people-verify-why = اگر فرق دارند، یا این { $name } نیست، یا { $name } به‌جای شما کس دیگری را دارد.
people-differ-again = مقایسه دوباره

people-rename-empty = نامی بنویسید.
people-rename-twice = مخاطب دیگری همین نام را دارد.

people-remove-unblocks = این کار مسدودی { $name } را هم برمی‌دارد. برای نگه‌داشتن مسدودی، لغو کنید.
people-remove-told = torTalk او ممکن است نشان دهد که حذفش کرده‌اید.
people-remove-forgets = نامی که به او داده‌اید و تأیید هویتش نگه داشته نمی‌شود.
people-remove-revoked = گفتگو برای همیشه از فهرست می‌رود، چون کلید باطل‌شده را نمی‌توان دوباره افزود. پیام‌هایش روی این رایانه می‌ماند. برای اینکه بتوانید آن‌ها را بخوانید، به‌جای این کار گفتگو را بایگانی کنید.
people-remove-draft = پیش‌نویس ارسال‌نشدهٔ شما حذف می‌شود.

people-block-sent = پیام‌های فرستاده‌شده پس گرفته نمی‌شوند و شاید هنوز به { $name } برسند. شاید او هنوز پیام‌های رمزگذاری‌شدهٔ شما برای دیگران را هم حمل کند، ولی نمی‌تواند آن‌ها را بخواند.
people-block-waiting = پیام‌های تحویل‌نشده تا رفع مسدودی منتظر می‌مانند. حذف برای همه همچنان فرستاده می‌شود، پس ممکن است شما را برخط ببیند.
people-block-stranger = این شخص مسدود شود؟
people-block-request = درخواست او حذف می‌شود و رفع مسدودیت آن را بازنمی‌گرداند.

people-sheet-text = آن را چاپ، ذخیره یا یادداشت کنید و جدا از این رایانه نگه دارید. هر کس آن را داشته باشد می‌تواند هویت شما را تصاحب کند. دوباره نشان داده نمی‌شود.

contact-mute = بی‌صدا کردن اعلان‌ها
contact-no-relay = بدون رله
contact-copy-relay = کپی نشانی رله
contact-no-relay-means = پیام‌ها وقتی به هم وصل هستید یا از راه یک مخاطب مشترک می‌رسند.
contact-relay-untried = هنوز امتحان نشده
contact-relay-reached = در آخرین تلاش در دسترس بود
contact-added = افزوده شده: { $date }

people-migrating = در حال به‌روزرسانی تاریخچهٔ گفتگوها
people-migrating-text = این کار یک بار پس از به‌روزرسانی انجام می‌شود. اگر قطع شود چیزی از دست نمی‌رود.

people-position = تنظیم جای تصویر
people-position-hint = آن را بکشید یا از کلیدهای جهت استفاده کنید.
people-position-go = استفاده از تصویر
