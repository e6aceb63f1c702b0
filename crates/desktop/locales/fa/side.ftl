# model-translated

side-add = افزودن یک نفر
side-profile = نمایه شما
side-somebody = یک نفر تازه

side-says-hello = سلام می‌کند
side-ask-more = { $count ->
    [one] یک نفر دیگر سلام می‌کند
   *[other] { $count } نفر دیگر سلام می‌کنند
}

side-draft = پیش‌نویس:
side-unsent = فرستاده نشد:
side-needs-update = torTalk تازه‌تری لازم دارد
side-nothing-yet = هنوز چیزی نوشته نشده
side-not-accepted = هنوز جواب نداده است

side-unread = { $count ->
    [one] یک پیام تازه
   *[other] { $count } پیام تازه
}
side-muted = بی‌صدا
side-here = الان نزدیک است
side-verified = عددها مقایسه شده
side-asks = می‌خواهد مخاطب شما شود

side-nearby = در نزدیکی
side-say-hello = سلام کردن
side-add-back = افزودن
side-nobody-near = فعلاً کس دیگری نیست
side-looking = دارد روی این Wi-Fi می‌گردد. هر کس torTalk را باز کند اینجا پیدا می‌شود.
side-hidden = خواسته‌اید کسی شما را نبیند؛ برای همین اینجا هم کسی پیدا نمی‌شود.
side-change = تغییر
side-why-nobody = چرا کسی را نمی‌بینم؟
side-near-below = { $count ->
    [one] یک نفر تازه در نزدیکی
   *[other] { $count } نفر تازه در نزدیکی
}

side-people = افراد
side-messages = پیام‌ها
side-searching = در حال گشتن میان پیام‌هایتان
side-nothing-found = پیامی با این کلمه‌ها نیست
side-nobody-found = کسی با این نام نیست
side-you = شما:

side-menu = گزینه‌های { $name }
side-really = این واقعاً { $name } است؟
side-rename = تغییر نام
side-mute = بی‌صدا کردن
side-unmute = باصدا کردن
side-block = مسدود کردن…
side-remove = حذف از مخاطبان…

side-safety = ایمنی
side-safety-off = خاموش · رله‌ها IP شما را می‌بینند
side-safety-idle = خاموش · بدون Tor
side-safety-starting = هنوز چیزی بیرون نمی‌رود · { $percent } %
side-safety-on = روشن · رله‌ها نمی‌بینند کجایید
side-safety-local = بدون Tor · فقط شبکه محلی
side-safety-later = هنوز نه · torTalk را از نو باز کنید
side-safety-failed = بدون Tor · چیزی ارسال نمی‌شود

side-safety-off-means = ایمنی هر چه را از شبکه محلی بیرون می‌رود از Tor می‌گذراند و نشانی IP شما را از رله‌ها و مخاطبان پنهان می‌کند. پیام‌ها دیرتر می‌رسند و افراد نزدیک فقط در شبکه‌های مورد اعتماد پیدا می‌شوند.
side-safety-on-means = هر چه از این Wi-Fi بیرون می‌رود از راه Tor می‌گذرد که پنهان می‌کند از کجا آمده است.
side-safety-later-means = برنامه دیگری torTalk را برای این پنجره اجرا می‌کند. همین که آن برنامه از نو باز شود، ایمنی برقرار می‌شود.
side-safety-starting-means = تا Tor آماده نشود، چیزی از این Wi-Fi بیرون نمی‌رود.
side-safety-no-tor = Tor متصل نیست
side-safety-turn-off = خاموش کردن
side-safety-turn-on = روشن کردن
side-safety-turning-on = هنوز روشن نیست · یک لحظه
side-safety-turning-off = در حال خاموش شدن · یک لحظه
side-safety-turning-on-means = اتصال‌هایی که نشان می‌دهند کجایید دارند بسته می‌شوند.
side-safety-turning-off-means = هنوز برقرار است. همین که خاموش شود، رله‌ها می‌بینند از کجا وصل می‌شوید.
side-safety-failed-means = تا Tor کار نکند، چیزی از این Wi-Fi بیرون نمی‌رود.
side-safety-details = جزئیات
side-untrusted = ایمنی روشن است؛ برای همین روی Wi-Fi که به آن اعتماد ندارید دنبال کسی نمی‌گردد.
side-trust = اعتماد به این Wi-Fi

side-palette = چه کسی یا چه چیزی؟
side-palette-nothing = کسی یا چیزی با این نام نیست
side-palette-safety-on = روشن کردن ایمنی
side-palette-safety-off = خاموش کردن ایمنی
side-palette-copy-invite = کپی دعوت‌نامه من
side-palette-quit = خروج از torTalk

side-keys = کلیدها
side-keys-find = پیدا کردن یک نفر یا یک کار
side-keys-search = جستجو در این گفتگو
side-keys-next = گفتگوی بالاتر، پایین‌تر
side-keys-first = نه گفتگوی اول
side-keys-send = فرستادن
side-keys-line = رفتن به خط بعد
side-keys-again = در کادر خالی: آخرین پیامی که فرستاده نشد
side-keys-through = رفتن از یکی به بعدی
side-keys-close = بستن آنچه باز است، بعد بازگشت
side-keys-size = بزرگ‌تر، کوچک‌تر، 100 %
side-keys-this = همین فهرست

side-elsewhere = torTalk شما روی رایانهٔ دیگری هم باز است. هر پیام فقط به یکی از آن دو می‌رسد: torTalk را روی یکی ببندید.
side-elsewhere-before = torTalk شما روی رایانهٔ دیگری به کار رفته، یا نسخه‌ای قدیمی از آن بازگردانده شده است. فقط روی یک رایانه از آن استفاده کنید: هر پیام فقط به یکی می‌رسد.
side-drafts-unsaved = پیش‌نویس‌هایتان برای ذخیره بیش از حد بلندند و با خروج از دست می‌روند. چند تا را بفرستید یا کوتاه کنید.
side-key-change = رمزگذاری گفتگوها با کلید تازه: { $percent } ٪
side-key-replaced = کلید تازه‌ای دارید؛ مخاطبان به محض دسترسی به آن منتقل می‌شوند. اکنون گذرواژه تازه بگذارید، پشتیبان تازه بگیرید و برگه بازیابی قدیمی را از بین ببرید.
side-sheet-void = برگه بازیابی‌ای که لغو کردید معتبر نیست. نسخه‌هایی را که ساخته‌اید حذف یا نابود کنید.
