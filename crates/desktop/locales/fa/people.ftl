# model-translated

people-start-title = نام شما چیست؟
people-start-text = بدون حساب، بدون شماره تلفن، بدون نیاز به اینترنت.
people-start-name = نام شما
people-start-go = شروع
people-start-busy = در حال شروع…
people-start-empty = نامی بنویسید تا دیگران بدانند شما کیستید.
people-name-long = این نام خیلی بلند است. کمی کوتاهش کنید.
people-name-unseen = در این نام نویسه‌ای هست که دیده نمی‌شود. نام را از نو بنویسید.

people-choose-title = یک نمایه انتخاب کنید
people-choose-text = روی این رایانه چند نمایه هست.

people-lock-title = گذرواژه را وارد کنید
people-lock-text = پیام‌هایتان را روی این رایانه باز می‌کند.
people-lock-elsewhere = برنامهٔ دیگری این نمایه را باز کرده است و تا بسته نشود، پیام‌های شما بدون گذرواژه خواندنی است.
people-lock-field = گذرواژه
people-lock-show = نمایش گذرواژه
people-lock-hide = پنهان کردن گذرواژه
people-lock-go = باز کردن قفل
people-lock-forgot = گذرواژه‌ام را فراموش کرده‌ام
people-lock-busy = در حال باز شدن…
people-lock-wrong = گذرواژه درست نیست. ببینید Caps Lock روشن نباشد و دوباره امتحان کنید.

people-opening = در حال باز شدن…

people-damaged-title = پایگاه داده آسیب دیده است
people-damaged-text = بخشی از پروندهٔ مخاطبان و پیام‌های شما خوانده نمی‌شود. کلید هویت شما سالم است.
people-damaged-contacts = مخاطبان: { $saved } قابل بازیابی، { $lost } از دست رفته
people-damaged-messages = پیام‌ها: { $saved } قابل بازیابی، { $lost } از دست رفته
people-damaged-after = سپس از مخاطبانتان خواسته می‌شود آنچه را در ۷ روز گذشته نوشته‌اند و از دست رفته دوباره بفرستند. پروندهٔ آسیب‌دیده کنار پروندهٔ تازه می‌ماند.
people-damaged-add = گفتگوی مخاطبِ ازدست‌رفته پنهان می‌ماند تا دوباره او را بیفزایید.
people-damaged-go = ترمیم و ادامه
people-damaged-busy = در حال ترمیم…

people-broken-title = torTalk اجرا نشد
people-broken-port = استفاده از درگاه خودکار
people-broken-again = تلاش دوباره
people-broken-copy = کپی جزئیات خطا
people-broken-folder = باز کردن پوشه نمایه

people-add-title = افزودن مخاطب
people-add-mine = دعوت‌نامه شما
people-add-theirs = وارد کردن دعوت‌نامه
people-add-mine-text = هر کس این را اسکن کند می‌تواند برای شما درخواست مخاطب بفرستد.
people-add-mine-near = هر کس این را اسکن کند، تا وقتی در یک شبکه هستید، می‌تواند برای شما درخواست مخاطب بفرستد.
people-add-mine-hidden = اکنون کسی نمی‌تواند از این دعوت استفاده کند: رلهٔ فعالی ندارید و غریبه‌های نزدیک شما را نمی‌بینند.
people-add-mine-forbidden = اکنون کسی نمی‌تواند از این دعوت استفاده کند: ایمنی اتصال به رله شما را مجاز نمی‌داند و غریبه‌های نزدیک شما را نمی‌بینند.
people-add-mine-plain = رلهٔ شما رمزگذاری نشده است. افراد در شبکه‌های دیگر باید خودشان آن را اضافه کنند تا به شما برسند.
people-add-mine-down = رلهٔ شما اکنون کار نمی‌کند، پس درخواست‌ها از شبکه‌های دیگر دیرتر می‌رسند یا نمی‌رسند.
people-add-theirs-text = دعوت‌نامه‌ای را که برایتان فرستاده‌اند بچسبانید یا اسکن کنید.
people-code-name = دعوت‌نامه شما به شکل کد QR
people-code-wait = در حال بارگذاری…
people-code-larger = نمایش بزرگ‌تر کد QR
people-code-copy = کپی دعوت‌نامه
people-code-copied = کپی شد
people-code-copy-picture = کپی تصویر
people-code-save = ذخیره تصویر
people-code-print = چاپ
people-add-invite = دعوت‌نامه طرف مقابل
people-add-offered = استفاده از دعوت‌نامهٔ تازه‌بازشده
people-add-camera = اسکن کد QR
people-add-camera-stop = خاموش کردن دوربین
people-add-camera-wait = دوربین دارد روشن می‌شود…
people-add-camera-name = پیش‌نمایش دوربین
people-add-camera-text = کد QR او را جلوی دوربین بگیرید.
people-add-picture = باز کردن تصویر
people-add-clipboard = چسباندن تصویر
people-add-reading = در حال خواندن تصویر…
people-add-nothing = در این تصویر دعوت‌نامه‌ای نیست. عکسی بگیرید که همه کد QR با حاشیه سفیدش در آن واضح باشد.
people-add-drop-hint = می‌توانید تصویر را هم بکشید و در این پنجره رها کنید.
people-add-found = این یک دعوت torTalk است.
people-add-found-local = این یک دعوت‌نامهٔ torTalk است. رله‌ای در آن نیامده، پس درخواست شما فقط وقتی می‌رسد که در یک شبکه باشید.
people-add-found-near = این دعوت‌نامه کوتاه است و فقط وقتی کار می‌کند که صاحبش نزدیک باشد.
people-add-found-mine = این دعوت‌نامه خودتان است. آن را برای دیگران بفرستید و آنچه را برایتان می‌فرستند اینجا بچسبانید.
people-add-found-friend = این دعوت‌نامه { $name } است که از قبل مخاطب شماست.
people-add-found-blocked = صاحب این دعوت‌نامه را مسدود کرده‌اید. اگر اضافه‌اش کنید، پیام‌هایش دوباره می‌رسد.
people-add-name = نام مستعار
people-add-name-hint = نام مستعار (اختیاری)
people-add-words = پیام
people-add-words-hint = پیام (اختیاری)
people-add-words-long = این پیام برای درخواست مخاطب خیلی بلند است. بقیه را پس از پذیرش بفرستید.
people-add-learn = نام شما و راه رسیدن به شما را می‌فهمد.
people-add-relay = شما رله ندارید، پس torTalk می‌کوشد پیام‌ها را از رلهٔ این دعوت‌نامه دریافت کند. بدون Tor نشانی IP شما را می‌بیند.
people-add-relay-onion = رلهٔ این دعوت‌نامه فقط از راه Tor در دسترس است، پس ایمنی را روشن کنید. اگر رله ندارید، torTalk ممکن است آن را برای شما به کار ببرد.
people-add-relay-adopted = رلهٔ دعوت‌نامه به رله‌های شما افزوده شد. در تنظیمات می‌توانید ببینید کار می‌کند یا نه، و آن را حذف کنید.
people-add-go = سلام کردن
people-add-open = پیام به { $name }
people-near-text = افراد نزدیک دعوت‌نامه لازم ندارند. آن‌ها را در فهرست می‌بینید.
people-dropped-invite = دعوت‌نامه پیدا شد
people-dropped-friend = { $name }، از قبل در مخاطبان
people-dropped-mine = دعوت‌نامه خودتان
people-dropped-blocked = کسی که مسدودش کرده‌اید
people-dropped-nothing = بدون دعوت‌نامه
people-drop = تصویر کد QR را اینجا رها کنید

people-invite-none = در این متن دعوت‌نامه‌ای نیست. دعوت‌نامه با «mesh:» شروع می‌شود.
people-invite-cut = آخر این دعوت‌نامه افتاده است. دوباره کاملش را کپی کنید.
people-invite-typo = در این دعوت‌نامه غلط تایپی هست. دوباره کاملش را کپی کنید.
people-invite-behind = بعد از این دعوت‌نامه چیز دیگری هم هست. فقط خود دعوت‌نامه را کپی کنید.
people-invite-several = در این متن دو دعوت‌نامهٔ متفاوت هست. فقط آن را که می‌خواهید کپی کنید.
people-invite-newer = این دعوت‌نامه از نسخه تازه‌تر torTalk است. برای استفاده از آن torTalk خود را به‌روز کنید.
people-invite-made-wrongly = این دعوت‌نامه نامعتبر است. دعوت‌نامه جدیدی بخواهید.

people-request-head = درخواست مخاطب
people-request-title = «{ $name }» می‌خواهد شما را به مخاطبانش اضافه کند
people-request-title-nameless = کسی بدون نام می‌خواهد شما را به مخاطبانش اضافه کند
people-digits = شناسه torTalk او با { $digits } شروع می‌شود
people-request-wordless = همراهش چیزی ننوشته است.
people-request-accept = پذیرفتن
people-request-ignore = نادیده گرفتن
people-request-block = مسدود کردن
people-request-learn = تا نپذیرید، نمی‌فهمد که این را دیده‌اید یا نه. بعد از آن راه رسیدن به شما را می‌فهمد و می‌توانید به هم پیام بدهید.
people-request-gone = این درخواست دیگر در دسترس نیست
people-request-gone-text = به آن پاسخ داده شده یا منقضی شده است.
people-request-blocked = مسدود شد
people-request-blocked-text = هیچ پیامی از او به شما نمی‌رسد و نمی‌تواند دوباره درخواست کند.
people-request-unblock = رفع مسدودی

people-namesake = شاید این مخاطب شما { $name } نباشد
people-namesake-text = هر کسی می‌تواند این نام را روی خود بگذارد. می‌گوید { $name } است و دستگاهش را عوض کرده؟ پس پیش از پذیرفتن، به { $name } زنگ بزنید یا پیشش بروید و بپرسید.
people-namesake-verified = شماره ایمنی را با { $name } تأیید کرده‌اید و این کلید دیگری است. اگر می‌گوید { $name } با دستگاهی جدید است، پیش از پذیرفتن، تلفنی یا حضوری از { $name } بپرسید.
people-namesake-revoked = کلید { $name } دزدیده‌شده اعلام شده است
people-namesake-revoked-text = این درخواست ممکن است از کلید جدید او باشد یا از دزد. پیش از پذیرفتن، تلفنی یا حضوری از { $name } بپرسید. با پذیرفتن، گفتگوی تازه‌ای آغاز می‌شود.

people-hello-title = «{ $name }» نزدیک شماست
people-hello-title-nameless = کسی بدون نام نزدیک شماست
people-hello-wants = «{ $name }» نزدیک شماست و شما را اضافه کرده
people-hello-wants-nameless = کسی بدون نام نزدیک شماست و شما را اضافه کرده
people-hello-learn = نام شما و راه رسیدن به شما را می‌فهمد و تصمیم می‌گیرد که بپذیرد یا نه.
people-hello-accept-learn = راه رسیدن به شما را می‌فهمد و می‌توانید به هم پیام بدهید.
people-hello-gone = دیگر نزدیک شما نیست
people-hello-gone-text = وقتی برگردد، او را در فهرست می‌بینید.

people-verify-title = تأیید شماره ایمنی با { $name }
people-verify-text = کنار هم بنشینید یا تلفن بزنید و این عددها را برای هم بخوانید. هر دو باید همین‌ها را ببینید.
people-verify-wait = در حال بارگذاری…
people-verify-same = مطابقت دارند
people-verify-differ = مطابقت ندارند
people-verify-why = اگر فرق دارند، یا این { $name } نیست، یا { $name } به‌جای شما کس دیگری را دارد.
people-verify-done = این شماره ایمنی را قبلاً تأیید کرده‌اید.
people-differ-title = عددها را دوباره بررسی کنید
people-differ-text = به احتمال زیاد فقط یکی اشتباه خوانده است.
people-differ-then = باز هم فرق دارند؟ پس یکی از شما دعوت‌نامه کس دیگری را دارد. چیزی را که فقط { $name } باید بداند ننویسید.
people-differ-do = این مخاطب را مسدود کنید. بعد یکدیگر را از نو اضافه کنید، هر کدام از روی صفحه دیگری.
people-differ-again = مقایسه دوباره
people-differ-block = مسدود کردن این مخاطب

people-rename-title = تغییر نام { $name }
people-rename-text = این نام را فقط شما می‌بینید.
people-rename-field = نام
people-rename-go = تغییر نام
people-rename-empty = نامی بنویسید.
people-rename-twice = مخاطب دیگری همین نام را دارد.

people-remove-title = { $name } حذف شود؟
people-remove-talk = دیگر نمی‌توانید به هم پیام بدهید، مگر اینکه { $name } را دوباره اضافه کنید. او می‌تواند این را از شما بخواهد.
people-remove-unblocks = این کار مسدودی { $name } را هم برمی‌دارد. برای نگه‌داشتن مسدودی، لغو کنید.
people-remove-waiting = پیام‌های تحویل‌نشده لغو می‌شوند. این شامل حذف برای همه هم می‌شود. پیامی که نزد رله یا مخاطبی باشد هنوز ممکن است برسد.
people-remove-told = torTalk او ممکن است نشان دهد که حذفش کرده‌اید. راهی که برای رسیدن به شما می‌شناسد دیگر کار نمی‌کند.
people-remove-kept = پیام‌هایتان روی هر دو دستگاه می‌ماند. اگر { $name } را دوباره اضافه کنید، باز همین‌جا هستند. اگر در این میان کلیدش را عوض کند، اینجا دوباره پیدا نمی‌شود.
people-remove-revoked = گفتگو برای همیشه از فهرست می‌رود، چون کلید باطل‌شده را نمی‌توان دوباره افزود. پیام‌هایش روی این رایانه می‌ماند. برای اینکه بتوانید آن‌ها را بخوانید، به‌جای این کار گفتگو را بایگانی کنید.
people-remove-draft = پیش‌نویس ارسال‌نشدهٔ شما حذف می‌شود.
people-remove-go = حذف { $name }

people-block-title = { $name } مسدود شود؟
people-block-in = هر چه { $name } بنویسد به شما نمی‌رسد و شما هم نمی‌توانید به { $name } پیام بدهید.
people-block-told = به او خبر داده نمی‌شود، ولی شاید بفهمد که پیامی نمی‌رسد.
people-block-sent = پیام‌های فرستاده‌شده پس گرفته نمی‌شوند و شاید هنوز به { $name } برسند. شاید او هنوز پیام‌های رمزگذاری‌شدهٔ شما برای دیگران را هم حمل کند، ولی نمی‌تواند آن‌ها را بخواند.
people-block-waiting = پیام‌ها و حذف‌های برای همه که تحویل نشده‌اند، تا رفع مسدودی منتظر می‌مانند.
people-block-kept = پیام‌هایتان می‌ماند. هر وقت بخواهید می‌توانید { $name } را از مسدودی درآورید؛ آنچه تا آن وقت می‌نویسد شاید بعداً برسد.
people-block-go = مسدود کردن { $name }

people-sheet-title = برگه بازیابی شما
people-sheet-text = آن را چاپ، ذخیره یا یادداشت کنید و جدا از این رایانه نگه دارید. هر کس آن را داشته باشد می‌تواند هویت شما را تصاحب کند. دوباره نشان داده نمی‌شود.
people-sheet-pending = تا تأیید نکنید چیزی تغییر نمی‌کند.
people-sheet-confirm = در جای امن گذاشتم

contact-title = جزئیات مخاطب
contact-open-chat = باز کردن گفتگو
contact-safety-number = شماره ایمنی
contact-verified = تأییدشده
contact-unverified = تأییدنشده
contact-mute = بی‌صدا کردن اعلان‌ها
contact-no-relay = بدون رله
contact-copy-relay = کپی نشانی رله
contact-no-relay-means = پیام‌ها مستقیم یا از راه یک مخاطب مشترک می‌رسند.
contact-relay-untried = هنوز امتحان نشده
contact-relay-reached = در آخرین تلاش در دسترس بود
contact-relay-private = این رله در شبکه‌ای محلی است که Tor به آن دسترسی ندارد. اگر در آن شبکه هستید به آن اعتماد کنید، یا از مخاطبتان بخواهید رله‌ای در اینترنت بیفزاید.
contact-relay-other-key = کلید آن همان کلیدی نیست که مخاطبتان داده است. اگر رله دوباره راه‌اندازی شده، مخاطبتان باید آن را حذف و دوباره اضافه کند.
contact-added = افزوده شده: { $date }

people-migrating = در حال به‌روزرسانی تاریخچهٔ گفتگوها
people-migrating-text = این کار یک بار پس از به‌روزرسانی انجام می‌شود. اگر قطع شود چیزی از دست نمی‌رود.
