# model-translated

side-profile = نمایه شما

side-request-accepted = درخواست پذیرفته شد
side-ask-more = { $count ->
   *[other] { $count } درخواست دیگر
}

side-unsent = فرستاده نشد:

side-asks = درخواست مخاطب

side-add-back = افزودن
side-looking = کسانی که torTalk را در شبکهٔ شما باز کنند اینجا دیده می‌شوند.
side-no-discovery = تنظیمات شبکه شما کشف را در این شبکه خاموش کرده است، بنابراین افراد نزدیک پیدا نمی‌شوند.
side-change = تغییر نمایانی
side-why-nobody = عیب‌یابی شبکه
side-near-below = { $count ->
    [one] یک نفر تازه در نزدیکی
   *[other] { $count } نفر تازه در نزدیکی
}

side-words-only = جستجو واژه‌ها و عددها را پیدا می‌کند، نه ایموجی یا نمادها را.
side-removed-found = نتایج گفتگو با مخاطبان حذف‌شده پنهان است.
side-more-found = فقط تازه‌ترین نتیجه‌ها نشان داده می‌شوند.
side-nobody-found = کسی پیدا نشد
side-you = شما:

side-menu = گزینه‌های { $name }
side-really = تأیید { $name }

side-safety = ایمنی
side-safety-off = خاموش · رله‌ها IP شما را می‌بینند
side-safety-others = خاموش · رله‌های دیگر شاید IP را ببینند
side-safety-idle = خاموش · بدون Tor
side-safety-onion = خاموش · برخی اتصال‌ها از راه Tor
side-safety-starting = ارسال متوقف · Tor { $percent } %
side-safety-starting-local = فقط شبکهٔ محلی · Tor { $percent } %
side-safety-on = روشن · IP در اینترنت پنهان است
side-safety-local = بدون Tor · فقط شبکه محلی
side-safety-later = هنوز نه · نیاز به اجرای دوباره
side-safety-failed = بدون Tor · پیامی خارج نمی‌شود

side-safety-off-means = ایمنی هر چه را از شبکه محلی بیرون می‌رود از Tor می‌گذراند و نشانی IP شما را از رله‌ها و مخاطبان پنهان می‌کند. پیام‌ها دیرتر می‌رسند و افراد نزدیک فقط در شبکه‌های مورد اعتماد پیدا می‌شوند.
side-safety-on-means = هر چه از شبکه محلی بیرون می‌رود از Tor می‌گذرد که نشانی IP شما را پنهان می‌کند.
side-safety-later-means = فرایند دیگری از torTalk از این نمایه استفاده می‌کند. ایمنی پس از اجرای دوباره آن اعمال می‌شود.
side-safety-starting-means = تا آماده شدن Tor هیچ اتصالی از شبکهٔ محلی شما بیرون نمی‌رود.
side-safety-no-tor = Tor متصل نیست
side-safety-turn-off = خاموش کردن
side-safety-turn-on = روشن کردن
side-safety-turning-on = هنوز روشن نیست · یک لحظه
side-safety-turning-off = در حال خاموش شدن · یک لحظه
side-safety-turning-on-means = در حال بستن اتصال‌هایی که ممکن است نشانی IP شما را آشکار کنند.
side-safety-turning-off-means = ایمنی هنوز روشن است. پس از خاموش شدن، رله‌ها نشانی IP شما را می‌بینند.
side-safety-failed-means = تا وصل شدن Tor هیچ اتصالی از شبکهٔ محلی شما بیرون نمی‌رود.
side-untrusted = ایمنی روشن است، پس torTalk در شبکه‌های غیرمعتمد دنبال افراد نمی‌گردد.
side-relays-down = هیچ‌یک از رله‌های شما کار نمی‌کند. پیام‌هایی که از راه آن‌ها فرستاده شوند دیر می‌رسند.
side-trust = اعتماد به این شبکه

side-palette = جستجوی افراد، فرمان‌ها و تنظیمات
side-palette-nothing = نتیجه‌ای پیدا نشد
side-palette-safety-on = روشن کردن ایمنی
side-palette-safety-off = خاموش کردن ایمنی
side-palette-copy-invite = کپی دعوت‌نامه من
side-palette-quit = خروج از torTalk

side-keys = میان‌برهای صفحه‌کلید
side-keys-find = جستجوی افراد، فرمان‌ها و تنظیمات
side-keys-search = جستجو در این گفتگو
side-keys-next = گفتگوی قبلی یا بعدی
side-keys-first = رفتن به گفتگوی 1 تا 9
side-keys-send = فرستادن
side-keys-line = رفتن به خط بعد
side-keys-again = ویرایش آخرین پیام شما (در کادر خالی)
side-keys-through = مورد بعدی یا قبلی
side-keys-close = بستن یا بازگشت
side-keys-close-window = بستن پنجره
side-keys-size = بزرگ‌نمایی، کوچک‌نمایی، بازنشانی
side-keys-this = نمایش میان‌برهای صفحه‌کلید

side-drafts-unsaved = پیش‌نویس‌هایتان برای ذخیره بیش از حد بلندند و با خروج از دست می‌روند. چند تا را بفرستید یا کوتاه کنید.
side-drafts-failed = اکنون نمی‌توان پیش‌نویس‌ها و پیام‌های ارسال‌نشده را ذخیره کرد. اگر torTalk را ببندید یا قفل کنید از دست می‌روند.
side-drafts-unreadable = پیش‌نویس‌ها، پیام‌های ارسال‌نشده و گفتگوهای بی‌صدای ذخیره‌شده خوانده نمی‌شوند. تا دوباره خوانده نشوند یا آن‌ها را دور نریزید، موارد تازه ذخیره نمی‌شوند.
side-drafts-discard = دور ریختن پیش‌نویس‌های ذخیره‌شده
side-node-stalled = برنامه‌ای که این نمایه را اجرا می‌کند پاسخ نمی‌دهد. آخرین پیام‌ها و پیش‌نویس‌های شما هنوز ذخیره نشده‌اند و با خروج ممکن است از دست بروند. آن برنامه را ادامه دهید یا ببندید.
side-settings-unsaved = یک تنظیم تغییریافته هنوز ذخیره نمی‌شود. اگر torTalk پیش از آن متوقف یا قفل شود، تغییر از دست می‌رود، حتی اگر ایمنی باشد.
side-key-change = رمزگذاری گفتگوها با کلید تازه: { $percent } ٪
side-key-replaced = کلید تازه‌ای دارید؛ مخاطبان به محض دسترسی به آن منتقل می‌شوند. اکنون گذرواژه تازه بگذارید، پشتیبان تازه بگیرید و برگه بازیابی قدیمی را از بین ببرید.
side-lost-claimed = کد ذخیره شد، اما فقط مخاطبانتان می‌توانند آن را بررسی کنند. آن‌ها را دوباره اضافه کنید: اگر کد از آخرین برگهٔ شما نباشد، شما را نمی‌شناسند. سپس پشتیبان تازه بگیرید.
side-sheet-void = برگه بازیابی‌ای که لغو کردید معتبر نیست. نسخه‌هایی را که ساخته‌اید حذف یا نابود کنید.
side-sheet-interrupted = هنگامی که برگه بازیابی تازه‌ای باز بود، torTalk متوقف شد. اگر آن را تأیید نکرده‌اید، معتبر نیست و چیزی تغییر نکرده است.
