# The texts that the desktop app and the web app share.

## Common

today = امروز
yesterday = دیروز
day-and-time = { $day } { $time }
back = بازگشت
close = بستن
cancel = لغو
search = جستجو
settings = تنظیمات
title-unread = ({ $count }) torTalk
notify-new = پیام تازه
notify-hello = درخواست مخاطب جدید
machine-sheet-file = برگه بازیابی torTalk
machine-no-camera = دوربینی پیدا نشد؛ یک تصویر باز کنید یا دعوت‌نامه را بچسبانید
machine-camera-busy = برنامه دیگری از دوربین استفاده می‌کند. آن را ببندید و دوباره امتحان کنید.
machine-camera-denied = این رایانه به torTalk اجازه استفاده از دوربین را نمی‌دهد.
machine-export-file = گفتگوی torTalk

## The chat list

side-add = افزودن مخاطب
side-somebody = فرد ناشناس
side-says-hello = درخواست مخاطب
side-draft = پیش‌نویس:
side-nothing-yet = هنوز پیامی نیست
side-not-accepted = درخواست در انتظار پاسخ
side-unread = { $count ->
   *[other] { $count } پیام خوانده‌نشده
}
side-muted = بی‌صدا
side-here = متصل
side-verified = تأییدشده
side-nearby = در نزدیکی
side-say-hello = سلام کردن
side-nobody-near = کس دیگری در نزدیکی نیست
side-hidden = نمایانی شما روی «هیچ‌کس» است، پس افراد نزدیک نشان داده نمی‌شوند.
side-contacts-only = فقط مخاطبان شما را می‌بینند، پس دیگر افراد نزدیک نشان داده نمی‌شوند.
side-people = افراد
side-messages = پیام‌ها
side-searching = در حال گشتن میان پیام‌هایتان
side-nothing-found = پیامی پیدا نشد
side-mute = بی‌صدا کردن
side-unmute = باصدا کردن
side-block = مسدود کردن…
side-safety-details = جزئیات
side-elsewhere = این نمایه روی رایانهٔ دیگری هم در حال استفاده است. هر پیام فقط به یکی از آن دو می‌رسد: torTalk را روی یکی ببندید. آن یکی را روشن بگذارید تا این هشدار برود. اگر آن رایانه مال شما نیست، در تنظیمات «کلیدم دزدیده شده است» را انتخاب کنید.
side-elsewhere-before = این نمایه روی رایانهٔ دیگری به کار رفته یا از نسخه‌ای قدیمی بازیابی شده است. فقط روی یک رایانه از آن استفاده کنید: هر پیام فقط به یکی می‌رسد.
side-code-created = کد بازیابی شما آماده است. پشتیبان‌های قبلی آن را نمی‌پذیرند، پس پشتیبان تازه بگیرید.

## Conversations

talk-rename = تغییر نام
talk-unblock = رفع مسدودی
talk-remove = حذف از مخاطبان…
talk-missing = { $count ->
    [one] { $count } پیام پیش از این هنوز نرسیده است
   *[other] { $count } پیام پیش از این هنوز نرسیده‌اند
}
talk-asked-them = درخواست مخاطب برای { $name }
talk-asked-me = { $name } برای شما درخواست مخاطب فرستاد
talk-you = شما
talk-nothing = هنوز پیامی با { $name } ندارید
talk-nothing-accepted = { $name } هنوز نپذیرفته است. آنچه می‌نویسید همین که بپذیرد فرستاده می‌شود.
talk-down = { $count ->
    [0] به تازه‌ترین پیام
    [one] { $count } پیام تازه پایین‌تر
   *[other] { $count } پیام تازه پایین‌تر
}
talk-write-to = پیام به { $name }
talk-send = فرستادن
talk-emoji = شکلک
talk-where = جزئیات تحویل
talk-stop = لغو ارسال
talk-stop-late = نسخه‌هایی که قبلاً سپرده شده‌اند ممکن است هنوز برسند.
talk-again = فرستادن دوباره
talk-again-timer = زمان‌سنج تغییر کرده است. پیام تازه دیرتر ناپدید می‌شود یا اصلاً ناپدید نمی‌شود.
talk-forget = حذف پیام
talk-copy = کپی
talk-link = این پیوند باز شود؟
talk-link-host = به { $host } می‌رود
talk-link-open-net = مرورگرتان آن را از راه اینترنت باز می‌کند و torTalk آنجا مراقب شما نیست.
talk-link-open = باز کردن در مرورگر
talk-link-copy = کپی پیوند
talk-empty = هنوز مخاطبی ندارید
talk-late = ارسال { $written }، دریافت { $came }

## Profiles and contacts

people-start-title = نام شما چیست؟
people-start-name = نام شما
people-start-go = شروع
people-start-busy = در حال شروع…
people-start-empty = نامی بنویسید تا دیگران بدانند شما کیستید.
people-name-long = این نام خیلی بلند است. کمی کوتاهش کنید.
people-lock-title = گذرواژه را وارد کنید
people-lock-field = گذرواژه
people-lock-go = باز کردن قفل
people-lock-busy = در حال باز شدن…
people-lock-wrong = گذرواژه درست نیست. ببینید Caps Lock روشن نباشد و دوباره امتحان کنید.
people-opening = در حال باز شدن…
people-broken-title = torTalk اجرا نشد
people-broken-again = تلاش دوباره
people-add-title = افزودن مخاطب
people-add-mine = دعوت‌نامه شما
people-add-theirs = وارد کردن دعوت‌نامه
people-code-name = دعوت‌نامه شما به شکل کد QR
people-code-wait = در حال بارگذاری…
people-code-copy = کپی دعوت‌نامه
people-code-copied = کپی شد
people-add-invite = دعوت‌نامه طرف مقابل
people-add-camera = اسکن کد QR
people-add-camera-stop = خاموش کردن دوربین
people-add-camera-name = پیش‌نمایش دوربین
people-add-camera-text = کد QR او را جلوی دوربین بگیرید.
people-add-picture = باز کردن تصویر
people-add-reading = در حال خواندن تصویر…
people-add-nothing = در این تصویر دعوت‌نامه‌ای نیست. عکسی بگیرید که همه کد QR با حاشیه سفیدش در آن واضح باشد.
people-add-found-mine = این دعوت‌نامه خودتان است. آن را برای دیگران بفرستید و آنچه را برایتان می‌فرستند اینجا بچسبانید.
people-add-found-friend = این دعوت‌نامه { $name } است که از قبل مخاطب شماست.
people-add-found-added = این دعوت‌نامه { $name } است که پیش‌تر او را افزوده‌اید.
people-add-found-blocked = صاحب این دعوت‌نامه را مسدود کرده‌اید. اگر اضافه‌اش کنید، پیام‌هایش دوباره می‌رسد.
people-add-name-hint = نام مستعار (اختیاری)
people-add-words-hint = پیام (اختیاری)
people-add-learn = نام شما و راه رسیدن به شما را می‌فهمد.
people-add-go = سلام کردن
people-dropped-invite = دعوت‌نامه پیدا شد
people-invite-none = در این متن دعوت‌نامه‌ای نیست. دعوت‌نامه با «mesh:» شروع می‌شود.
people-invite-typo = در این دعوت‌نامه غلط تایپی هست. دوباره کاملش را کپی کنید.
people-invite-made-wrongly = این دعوت‌نامه نامعتبر است. دعوت‌نامه جدیدی بخواهید.
people-request-head = درخواست مخاطب
people-request-title = «{ $name }» می‌خواهد شما را به مخاطبانش اضافه کند
people-request-title-nameless = کسی بدون نام می‌خواهد شما را به مخاطبانش اضافه کند
people-digits = شناسه torTalk او با { $digits } شروع می‌شود
people-request-accept = پذیرفتن
people-request-ignore = نادیده گرفتن
people-request-block = مسدود کردن
people-request-learn = تا نپذیرید، نمی‌فهمد که این را دیده‌اید یا نه. بعد از آن راه رسیدن به شما را می‌فهمد و می‌تواند به شما پیام بدهد.
people-request-gone = این درخواست دیگر در دسترس نیست
people-request-blocked = مسدود شد
people-hello-title = «{ $name }» نزدیک شماست
people-hello-title-nameless = کسی بدون نام نزدیک شماست
people-hello-learn = نام شما و راه رسیدن به شما را می‌فهمد و تصمیم می‌گیرد که بپذیرد یا نه.
people-verify-title = تأیید شماره ایمنی با { $name }
people-verify-text = کنار هم بنشینید یا تلفن بزنید و این عددها را برای هم بخوانید. هر دو باید همین‌ها را ببینید.
people-verify-same = مطابقت دارند
people-verify-differ = مطابقت ندارند
people-verify-done = این شماره ایمنی را قبلاً تأیید کرده‌اید.
people-differ-title = عددها را دوباره بررسی کنید
people-differ-text = به احتمال زیاد فقط یکی اشتباه خوانده است.
people-differ-then = باز هم فرق دارند؟ پس یکی از شما دعوت‌نامه کس دیگری را دارد. چیزی را که فقط { $name } باید بداند ننویسید.
people-differ-do = این مخاطب را مسدود کنید. بعد یکدیگر را از نو اضافه کنید، هر کدام از روی صفحه دیگری.
people-differ-block = مسدود کردن این مخاطب
people-rename-title = تغییر نام { $name }
people-rename-text = این نام را فقط شما می‌بینید.
people-rename-field = نام
people-rename-go = تغییر نام
people-remove-title = { $name } حذف شود؟
people-remove-talk = دیگر نمی‌توانید به هم پیام بدهید، مگر اینکه { $name } را دوباره اضافه کنید. او می‌تواند این را از شما بخواهد.
people-remove-waiting = پیام‌های تحویل‌نشده لغو می‌شوند. پیامی که نزد رله یا مخاطبی باشد هنوز ممکن است برسد. حذف برای همه همچنان فرستاده می‌شود، پس ممکن است شما را برخط ببیند.
people-remove-kept = پیام‌هایتان روی هر دو دستگاه می‌ماند. اگر { $name } را دوباره اضافه کنید، باز همین‌جا هستند. اگر در این میان کلیدش را عوض کند، اینجا دوباره پیدا نمی‌شود.
people-remove-go = حذف { $name }
people-block-title = { $name } مسدود شود؟
people-block-in = هر چه { $name } بنویسد به شما نمی‌رسد و شما هم نمی‌توانید به { $name } پیام بدهید.
people-block-told = به او خبر داده نمی‌شود، ولی شاید بفهمد که پیامی نمی‌رسد.
people-block-kept = پیام‌هایتان می‌ماند. هر وقت بخواهید می‌توانید { $name } را از مسدودی درآورید؛ آنچه تا آن وقت می‌نویسد شاید بعداً برسد.
people-block-go = مسدود کردن { $name }
people-sheet-title = برگه بازیابی شما
people-sheet-pending = تا تأیید نکنید چیزی تغییر نمی‌کند.
people-sheet-confirm = در جای امن گذاشتم
contact-title = جزئیات مخاطب
contact-open-chat = باز کردن گفتگو
contact-safety-number = شماره ایمنی
contact-verified = تأییدشده
contact-unverified = تأییدنشده

## Message actions

chat-reply = پاسخ
chat-react = واکنش
chat-react-more = ایموجی‌های بیشتر
chat-edit = ویرایش
chat-forward = بازارسال
chat-select = انتخاب
chat-more = گزینه‌های پیام
chat-delete-me = حذف برای من
chat-delete-everyone = حذف برای همه
chat-selected = { $count } مورد انتخاب شد
chat-select-end = لغو انتخاب
chat-editing = ویرایش پیام
chat-edit-save = ارسال ویرایش
chat-edit-cancel = لغو ویرایش
chat-replying = پاسخ به { $name }
chat-replying-self = پاسخ به پیام خودتان
chat-reply-cancel = لغو پاسخ
chat-quote = نقل‌قول: { $quote }
chat-quote-missing = پیام اصلی در دسترس نیست
chat-edited = ویرایش‌شده · { $time }
chat-reacted = { $name } با { $emoji } واکنش داد
chat-reacted-you = شما با { $emoji } واکنش دادید
chat-forward-title = بازارسال { $count } پیام
chat-forward-search = جستجوی مخاطبان
chat-forward-nobody = دست‌کم یک گفتگو انتخاب کنید.
chat-forward-to = به: { $names }
chat-forward-go = بازارسال
chat-forward-unchanged = پرونده‌ها بدون تغییر و با هر دادهٔ مکانی که دارند بازفرستاده می‌شوند.
chat-forwarded = به { $names } بازارسال شد
chat-delete-title = { $count } پیام حذف شود؟
chat-delete-everyone-means = «حذف برای همه» اینجا یک نشان می‌گذارد و از torTalk { $name } می‌خواهد همین کار را بکند. برگشت‌پذیر نیست.
chat-delete-copies = گیرندگان و نسخه‌های پشتیبان ممکن است رونوشتی نگه دارند.
chat-timer = پیام‌های ناپدیدشونده
chat-timer-means = پیام‌های جدید پس از این مدت در هر دو طرف حذف می‌شوند. زمان برای فرستنده از تحویل و برای گیرنده از خواندن آغاز می‌شود. گیرنده همچنان می‌تواند رونوشتی نگه دارد.
chat-timer-means-notes = یادداشت‌های جدید پس از این مدت حذف می‌شوند.
chat-timer-off = خاموش
chat-timer-current = پیام‌های ناپدیدشونده: { $time }
chat-seconds = { $count } ثانیه
chat-minutes = { $count } دقیقه
chat-hours = { $count } ساعت
chat-days = { $count } روز
chat-weeks = { $count } هفته
chat-pin = سنجاق کردن گفتگو
chat-unpin = برداشتن سنجاق
chat-pinned = سنجاق‌شده
chat-archive = بایگانی گفتگو
chat-unarchive = خروج از بایگانی
chat-archived = بایگانی ({ $count })
chat-clear-menu = پاک کردن گفتگو…
chat-clear-title = گفتگوی «{ $name }» پاک شود؟
chat-clear-kept = در دستگاه { $name } و نسخه‌های پشتیبان شما چیزی حذف نمی‌شود.
chat-clear-go = پاک کردن گفتگو
chat-delete-menu = حذف گفتگو…
chat-delete-chat-title = گفتگوی «{ $name }» حذف شود؟
chat-delete-chat-means = مخاطب باقی می‌ماند. برای نوشتن دوباره، نام او را جستجو کنید.
chat-erased-here = پیام‌های آن برای همیشه از این دستگاه پاک می‌شود.
chat-kept-by-contact = نسخه‌های { $name } می‌ماند.
chat-kept-by-members = نسخه‌های اعضای دیگر می‌ماند.
chat-stays-member = در گروه می‌مانید و پیام‌های تازه را می‌گیرید.
chat-group-forgotten = دیگر عضو نیستید، پس گروه هم فراموش می‌شود.
chat-kept-in-backups = نسخه‌های پشتیبان و فایل‌هایی که ذخیره کرده‌اید می‌مانند.
chat-delete-chat-go = حذف گفتگو
chat-export-menu = برون‌بری گفتگو…
chat-export-title = برون‌بری گفتگو
chat-export-html = صفحهٔ وب (HTML)
chat-export-text = متن ساده
chat-export-json = داده (JSON)
chat-export-plain = فایل رمزگذاری نمی‌شود. هر کس آن را داشته باشد می‌تواند گفتگو را بخواند.
chat-export-timed = پیام‌های ناپدیدشونده در آن نمی‌آیند.
chat-export-go = ذخیره…
chat-note-to-self = یادداشت برای خود
chat-notes-empty = یادداشت‌هایی که اینجا می‌نویسید در نمایهٔ شما ذخیره می‌شوند و برای کسی فرستاده نمی‌شوند.
chat-notes-write = یادداشتی بنویسید

## Reconnecting

people-add-reconnect = اتصال دوباره
people-add-reconnect-text = اگر پیام‌هایتان دیگر به هم نمی‌رسد از این استفاده کنید. در صورت نیاز با این دعوت‌نامه درخواست مخاطب تازه‌ای می‌فرستد.
people-add-reconnect-pending = درخواست شما هنوز پذیرفته نشده است. این دکمه دعوت‌نامه را ذخیره می‌کند. برای اطمینان از فرستادن درخواست تازه، پیامی بنویسید.

## Settings

settings-save = ذخیره
settings-name = نام شما
settings-name-means = به افراد جدید نشان داده می‌شود. مخاطبان نام ذخیره‌شده را نگه می‌دارند.
settings-invite = جایگزینی دعوت‌نامه
settings-invite-means = اگر دعوت‌نامهٔ شما به دست افراد نادرست رسیده است.
settings-invite-old = درخواست‌هایی که از دعوت‌نامهٔ پیشین استفاده کنند دیگر از راه رله به شما نمی‌رسند. این شامل کدهای QR چاپ‌شده هم می‌شود و برگشت‌پذیر نیست.
settings-invite-contacts = مخاطبان و گفتگوهای شما تغییری نمی‌کنند.
settings-invite-nearby = تا وقتی برای همه پیدا باشید، افراد شبکهٔ محلی شما همچنان می‌توانند درخواست بفرستند.
settings-invite-go = جایگزین کن
settings-visible = چه کسی در نزدیکی مرا می‌بیند
settings-visible-everyone = همه
settings-visible-contacts = مخاطبان
settings-visible-nobody = هیچ‌کس
settings-read = رسید خواندن
settings-read-on = مخاطبان می‌بینند که پیامشان را خوانده‌اید.
settings-read-off = مخاطبان می‌بینند که پیام رسیده، اما نه اینکه آن را خوانده‌اید.
settings-blocked = کاربران مسدودشده
settings-unblock = رفع مسدودی
settings-language = زبان
settings-language-system = پیش‌فرض سیستم
settings-notifications = اعلان‌ها
settings-passphrase = گذرواژه
settings-passphrase-new = گذرواژه تازه
settings-passphrase-again = تکرار گذرواژه
settings-passphrase-differs = گذرواژه‌ها یکسان نیستند
settings-passphrase-lost = اگر فراموشش کنید، دیگر هیچ‌کس نمی‌تواند گفتگوهایتان را باز کند.
settings-passphrase-set-now = گذاشتن گذرواژه
settings-passphrase-change-now = تغییر گذرواژه
settings-passphrase-remove = برداشتن گذرواژه
settings-passphrase-saved = گذرواژهٔ تازهٔ شما تعیین شد. پشتیبان‌های موجود مانند پیش باز می‌شوند.
settings-passphrase-removed = گذرواژهٔ شما برداشته شد.
settings-lock-now = قفل کن
settings-lock-means = تا قفل را باز نکنید چیزی ارسال یا دریافت نمی‌شود.
settings-lock-discarded = با قفل شدن، ویرایش یا پیوست‌هایی که نفرستاده بودید دور ریخته شد.
settings-recovery = کد بازیابی
settings-recovery-earlier = اگر پشتیبانی قدیمی‌تر از برگه بازیابی‌تان را بازگردانده‌اید، آن برگه را نگه دارید: مخاطبان کنونی فقط کد آن را می‌پذیرند.
settings-recovery-make = ساختن کد
settings-recovery-another = جایگزینی…
settings-recovery-another-means = مخاطبانی که کد اول را می‌شناسند کد جدید را نمی‌پذیرند؛ کد جدید فقط برای مخاطبان بعدی کار می‌کند. فقط اگر برگه بازیابی گم شده است کد را جایگزین کنید.
settings-recovery-another-now = ساختن کد جدید
settings-recovery-code = کد بازیابی
settings-recovery-address = دعوت‌نامه شما
settings-recovery-wrong = کل کد را با برگه بازیابی مقایسه کنید
settings-stolen = کلیدم دزدیده شده است
settings-lost = دستگاه دیگری را گم کرده‌ام
settings-lost-text = اطلاعات برگه بازیابی دستگاه گم‌شده را وارد کنید. سپس مخاطبانتان را با دعوت‌نامه یا از نزدیک دوباره اضافه کنید.
settings-lost-address = دعوت‌نامه روی برگه
settings-lost-now = بازیابی هویت
settings-relays = رله‌ها
settings-relays-none = رله‌ها پیام‌ها را تا آنلاین شدن گیرنده نگه می‌دارند. هنوز رله‌ای اضافه نکرده‌اید.
settings-relays-means = رله‌ها پیام‌ها را تا آنلاین شدن گیرنده نگه می‌دارند. { $count ->
    [0] هیچ‌کدام متصل نیست.
   *[other] { $count } رله متصل است.
}
settings-relays-most = بیشتر از چهار رله نمی‌شود.
settings-relay-address = نشانی رله
settings-relay-wrong = نشانی را به این شکل وارد کنید: https://relay.example:8443
settings-relay-twice = این رله را از قبل دارید
settings-relay-add = افزودن
settings-relay-remove = حذف { $url }
settings-relay-remove-means = دیگر از طریق این رله پیامی دریافت نمی‌کنید. دعوت‌نامه‌هایی که قبلاً فرستاده‌اید ممکن است از کار بیفتند.
settings-relay-remove-now = حذف رله
settings-relay-adopted = { $how }. همراه یک دعوت‌نامه یا پیوند آمده است.
settings-relay-of-groups = فقط برای { $title }. با خروج شما پایان می‌یابد.
settings-relay-keep = رلهٔ من شود
settings-relay-contact = مدیر رله: { $text }
settings-relay-terms = شرایط: { $text }
settings-version = نسخه { $version }
settings-help = راهنما
settings-help-means = خواندن راهنما در مرورگر (به انگلیسی)
settings-credits = مجوزها
settings-erase = حذف همه‌چیز
settings-erase-title = همه‌چیز حذف شود؟
settings-erase-contacts = مخاطبان باخبر نمی‌شوند و رونوشت گفتگوها را نگه می‌دارند. پیام‌های تحویل‌نشده فرستاده نمی‌شوند. پیامی که رله یا مخاطبی آن را دارد ممکن است هنوز برسد.

## Errors

error-with-detail = { $summary } جزئیات: { $detail }
error-unexpected = خطایی رخ داد.
error-not-a-contact = این شخص در مخاطبان شما نیست.
error-blocked = این مخاطب مسدود است یا کلیدش را باطل کرده است.
error-text-too-long = این پیام خیلی بلند است.
error-text-empty = این پیام خالی است.
error-name = این نام قابل استفاده نیست.
error-card-outdated = اطلاعات جدیدتری از این مخاطب دارید.
error-no-message = این پیام دیگر وجود ندارد.
error-unreachable = از این نشانی پاسخی نیامد.
error-offline = torTalk بدون دسترسی به شبکه اجرا می‌شود.
error-no-network = این شبکه قابل استفاده نیست.
error-database = پیام‌ها خوانده یا ذخیره نشدند. مطمئن شوید دیسک قابل نوشتن است و پر نیست.
error-profile-file = یک فایل یا پوشه این نمایه خوانده یا نوشته نشد.
error-settings-save = تنظیمات ذخیره نشد.
error-setting = این تنظیم قابل اعمال نیست.
error-stopping = torTalk در حال بسته شدن است.
error-busy = برنامه‌های زیادی به torTalk وصل‌اند. یکی را ببندید و دوباره تلاش کنید.
error-recovery-itself = این نمایه همان هویت را دارد. اگر آن را از پشتیبان بازگردانده‌اید و ممکن است دستگاه گم‌شده دست کسی باشد، «کلیدم دزدیده شده است» را برگزینید.
error-recovery-taken = این نمایه قبلاً هویت دیگری را بازیابی کرده است. برای این هویت نمایه جدیدی بسازید.
error-not-allowed = این کار برای این پیام ممکن نیست. پیام را تا ۷ روز می‌توان ویرایش یا برای همه حذف کرد.
error-unsupported = معلوم نیست torTalk مخاطب از این پشتیبانی کند. اگر پیام‌های ناپدیدشونده روشن است، برای ارسال آن را خاموش کنید.

## Backups

backup-title = نسخهٔ پشتیبان
backup-means = هویت، مخاطبان، پیام‌ها، پرونده‌ها و تنظیمات شما را در یک پروندهٔ رمزگذاری‌شده ذخیره می‌کند.
backup-begin = پشتیبان‌گیری…
backup-passphrase = گذرواژهٔ پشتیبان
backup-now = ذخیرهٔ پشتیبان
backup-writing = در حال نوشتن پشتیبان…
backup-restoring = در حال بازگردانی…
backup-restore = بازگردانی از پشتیبان
backup-restore-now = بازگردانی
backup-restore-anyway = با این حال بازگردانی شود
backup-restored = پشتیبان شما بازگردانی شد. torTalk از مخاطبانتان می‌خواهد پیام‌های تازه‌تری را که در ۷ روز گذشته تحویل شده‌اند و حذفشان نکرده‌اند دوباره بفرستند.
backup-restored-undone = پیام‌های خصوصی بعدی خودتان بازگردانی نمی‌شوند. تغییرات بعدی لغو شده‌اند، از جمله مسدودسازی‌ها و دعوت‌نامهٔ جایگزین‌شده.
backup-wrong-passphrase = این گذرواژهٔ این پشتیبان نیست.
backup-not-one = این پرونده پشتیبان torTalk نیست.
backup-newer = این پشتیبان به نسخهٔ تازه‌تری از torTalk نیاز دارد. torTalk را به‌روز کنید.
backup-truncated = این پشتیبان ناقص است. پرونده را دوباره کپی کنید یا از پشتیبان دیگری استفاده کنید.
backup-damaged = این پشتیبان آسیب دیده است. پرونده را دوباره کپی کنید یا از پشتیبان دیگری استفاده کنید.
backup-failed = پشتیبان‌گیری یا بازگردانی ناموفق بود. چیزی تغییر نکرده است.
backup-review = این‌ها هنگام پشتیبان‌گیری هنوز نرسیده بودند. موارد ارسالی را انتخاب کنید. بقیه لغو می‌شوند.
backup-restored-timers = تا برقراری ارتباط با مخاطب، زمان‌سنج پیام‌های ناپدیدشونده مانند نسخهٔ پشتیبان است. پیش از نوشتن آن را بررسی کنید.
backup-lacks-files = برخی فایل‌ها در این پشتیبان نیستند یا آسیب دیده‌اند.
backup-saved-with-losses = پشتیبان ذخیره شد، اما فایل‌های گم‌شده یا آسیب‌دیده را ندارد. پشتیبان‌های قبلی را نگه دارید.

## Files

files-picture = تصویر
files-voice = پیام صوتی
files-attach = پیوست پرونده
files-caption = توضیحی بنویسید
files-preparing = آماده‌سازی برای ارسال: { $count }
files-detach = برداشتن { $file }
files-as-file = ارسال به‌صورت پرونده
files-as-file-off = تصویرهای بزرگ کوچک می‌شوند. مکان و دیگر فراداده‌ها حذف می‌شوند.
files-as-file-mixed = با فراداده، جز مکانی که یافت شود، فرستاده می‌شوند: { $count } فایل، از جمله { $file }. تصویرهای دیگر اگر بزرگ باشند کوچک می‌شوند و فراداده‌شان حذف می‌شود.
files-as-file-on = نسخه‌های اصلی با فراداده‌هایشان فرستاده می‌شوند که ممکن است مکان عکس‌برداری را هم داشته باشد.
files-too-large = { $file } از سقف { $limit } بزرگ‌تر است.
files-record = ضبط پیام صوتی
files-recording = در حال ضبط { $time }
files-record-discard = دور انداختن صدای ضبط‌شده
files-record-stop = توقف ضبط
files-record-send = ارسال صدای ضبط‌شده
files-play = پخش
files-pause-voice = مکث پخش
files-position = موقعیت: { $done } از { $total }
files-progress = { $done } از { $total }
files-download = دریافت
files-pause = مکث انتقال
files-resume = ادامهٔ انتقال
files-retry = تلاش دوباره برای انتقال
files-cancel = لغو انتقال
files-save = ذخیره در بارگیری‌ها
files-remove = حذف از این دستگاه
files-remove-go = حذف
files-remove-all = حذف همه
files-remove-title = این پرونده از این دستگاه حذف شود؟
files-remove-all-title = پرونده‌های این گفتگو از این دستگاه حذف شوند؟
files-remove-keeps = پیام‌ها، پیش‌نمایش‌ها، پرونده‌های کوچک و رونوشت‌هایی که ذخیره کرده‌اید می‌مانند.
files-remove-loses = انتقال‌های ناتمام لغو می‌شوند. شاید نتوانید پروندهٔ حذف‌شده را دوباره دریافت کنید.
files-view = دیدن تصویر
files-preview = پیش‌نمایش تصویر
files-viewer = نمایشگر تصویر
files-undecodable = نمایش این تصویر ممکن نیست
files-previous = تصویر قبلی
files-next = تصویر بعدی
files-auto-download = دریافت خودکار
files-auto-download-means = از مخاطبان و گروه‌ها: تا 16 MiB برای تصاویر و در شبکهٔ محلی، 1 MiB در موارد دیگر و 128 MiB برای رساندن به یک عضو.
files-storage = فضای ذخیره‌سازی
files-storage-means = پرونده‌های گفتگوهایتان را ببینید و حذف کنید.
files-storage-total = پرونده‌ها { $size } جا گرفته‌اند
files-storage-about = رونوشت‌هایی که جای دیگر ذخیره کرده‌اید حساب نمی‌شوند.
files-storage-line = { $size } · پرونده‌هایی که فضا می‌گیرند: { $count }
files-error-file = مشکلی با یک پرونده پیش آمد.
files-error-no-file = این فایل روی این دستگاه نیست، یا جابه‌جا یا تغییر داده شده است.
files-error-too-large = پرونده بیش از حد بزرگ است.
files-error-picture = تبدیل یک تصویر ممکن نشد. آن را بردارید یا «ارسال به‌صورت پرونده» را انتخاب کنید.
files-error-no-microphone = میکروفونی پیدا نشد.
files-error-nothing-recorded = چیزی ضبط نشد.
files-error-timer = زمان پیام‌های ناپدیدشونده تغییر کرده است، پس باقی‌مانده فرستاده نشد. زمان را بررسی کنید و دوباره بفرستید.
files-error-location = این فایل شاید دادهٔ مکانی حذف‌نشدنی داشته باشد. برای ارسال، «ارسال به‌صورت پرونده» را روشن کنید.
files-folder-unchanged = پرونده‌های داخل پوشه فراداده‌شان، مانند مکان عکس، را نگه می‌دارند.
files-hidden-left = پرونده‌های پنهان مانند { $file } فرستاده نمی‌شوند. افزودن آن‌ها
files-hidden-sent = پرونده‌های پنهان مانند { $file } فرستاده می‌شوند. کنار گذاشتن آن‌ها
files-stop-voice = توقف پخش
files-voice-speed = سرعت: { $speed }
files-open = باز کردن
files-open-refused = torTalk این فایل را باز نمی‌کند، چون محتوای آن نوع شناخته‌شده‌ای از سند، تصویر، صدا یا ویدیو نیست. فقط اگر به فرستنده اعتماد دارید آن را ذخیره کنید.
files-save-all = ذخیرهٔ همه
files-tile = { $file }، { $number } از { $count }
files-media = رسانه‌ها، فایل‌ها و پیوندها
files-media-pictures = رسانه‌ها
files-media-files = فایل‌ها
files-media-links = پیوندها
files-media-empty = این گفتگو موردی ندارد
files-show-in-chat = نمایش در گفتگو
files-jump-date = رفتن به تاریخ
files-edit = برش یا پوشاندن
files-edit-cover = پوشاندن
files-edit-cover-means = روی آنچه نباید فرستاده شود رنگ بکشید.
files-edit-crop = برش
files-edit-crop-means = روی بخشی که باید بماند بکشید.
files-edit-brush = تغییر اندازهٔ قلم‌مو
files-edit-undo = واگرد
files-edit-done = انجام شد
files-avatar-choose = انتخاب تصویر
files-avatar-own = فقط مخاطبان شما آن را، بدون فراداده، دریافت می‌کنند.
files-avatar-group = فقط اعضا آن را، بدون فراداده، دریافت می‌کنند.
files-avatar-remove = حذف تصویر

## Phones

phones-not-built = برنامهٔ وب نصب نیست. بستهٔ torTalk را نصب کنید یا در پوشهٔ کد منبع «cargo xtask web --install» را اجرا کنید.
contact-web = از صفحهٔ وب استفاده می‌کند
contact-web-means = پیام‌ها فقط وقتی می‌رسند که صفحه باز باشد، و ارائه‌دهندهٔ آن می‌تواند صفحه‌ای جعلی بدهد که آن‌ها را بخواند.

## Without internet

offgrid-carry = رساندن پیام همه
offgrid-carry-means = با غریبه‌های نزدیکی که این گزینه را روشن کرده‌اند پیام‌های رمزگذاری‌شده مبادله کنید تا پیام‌های شما و آن‌ها جلوتر بروند. گیرنده هم باید آن را روشن کند. واسطه‌ها نمی‌توانند پیام‌ها را بخوانند و نام کسی روی آن‌ها نیست. افراد شبکهٔ شما می‌توانند بفهمند که پیام می‌رسانید. تا ۷۰ مبی‌بایت جا و برای هر پیام شما کمی پردازش لازم است.
offgrid-carry-status = ذخیره‌شده: { $count } ({ $size }). واسطه‌های نزدیک: { $nearby }.
offgrid-carry-invisible = تا وقتی برای هیچ‌کس پیدا نیستید، چیزی مبادله نمی‌شود.

## Routes

routes-last-relay = این آخرین رلهٔ شماست. افراد دور فقط از راه مخاطبان مشترک، یا وقتی هر دو آنلاین هستید از راه Tor، به شما دسترسی خواهند داشت.
routes-crowded = این شبکه شلوغ است و شاید برخی افراد دیده نشوند. دعوت‌نامه‌هایشان همچنان کار می‌کند.
