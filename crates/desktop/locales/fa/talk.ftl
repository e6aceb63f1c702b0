# model-translated

talk-verified = { $name } تأیید شده است

talk-safety-off = ایمنی خاموش است · رله‌ها نشانی IP شما را می‌بینند
talk-safety-others = ایمنی خاموش است · رله‌های مخاطبان شاید IP شما را ببینند
talk-safety-idle = ایمنی خاموش است
talk-safety-starting = ایمنی روشن است · ارسال تا آماده شدن Tor متوقف است
talk-safety-starting-local = ایمنی روشن است · تا آماده شدن Tor فقط شبکهٔ محلی
talk-safety-on = ایمنی روشن است · نشانی IP بیرون از شبکهٔ محلی پنهان است
talk-safety-local = Tor متصل نیست · فقط شبکه محلی
talk-safety-failed = Tor متصل نیست · پیامی از این رایانه خارج نمی‌شود
talk-safety-turning-on = ایمنی هنوز روشن نیست
talk-safety-turning-off = ایمنی دارد خاموش می‌شود

talk-search = جستجو در این گفتگو
talk-search-above = نتیجه قبلی
talk-search-below = نتیجه بعدی
talk-search-close = پایان جستجو
talk-hits = { $at } از { $count }
talk-no-hits = نتیجه‌ای پیدا نشد
talk-words-only = فقط واژه

talk-mark-read = علامت‌گذاری به‌عنوان خوانده‌شده

talk-new = تازه
talk-reconnect-them = درخواست اتصال دوباره با { $name }
talk-reconnect-me = درخواست { $name } برای اتصال دوباره
talk-said = { $name }: { $text }، { $time }

talk-up = { $count ->
    [one] { $count } پیام تازه بالاتر
   *[other] { $count } پیام تازه بالاتر
}

talk-emoji-search = جستجوی شکلک (به انگلیسی)
talk-emoji-none = نتیجه‌ای نیست
talk-emoji-tone = رنگ پوست
talk-emoji-smileys = صورتک‌ها
talk-emoji-people = آدم‌ها
talk-emoji-nature = حیوانات و طبیعت
talk-emoji-food = خوراکی و نوشیدنی
talk-emoji-travel = سفر و مکان‌ها
talk-emoji-activities = فعالیت‌ها
talk-emoji-objects = اشیا
talk-emoji-symbols = نمادها
talk-emoji-flags = پرچم‌ها
talk-too-long = { $count ->
   *[other] { $count } نویسه بیش از حد مجاز
}

talk-not-sent = فرستاده نشد
talk-not-sent-long = برای فرستادن زیادی بلند است

talk-no-own-relay = شاید رسیده باشد. رلهٔ فعالی ندارید، پس رسیدها و پاسخ‌ها فقط وقتی به هم وصل هستید یا از راه مخاطب مشترک به شما می‌رسند. رله‌ها را در تنظیمات بررسی کنید.

talk-shorten = کوتاه کردن و فرستادن دوباره

talk-copy-marked = کپی بخش انتخاب‌شده
talk-copy-link = کپی پیوند
talk-where-short = جزئیات تحویل

talk-link-doubt = بعضی حرف‌های این نام شبیه حرف‌های دیگرند. خوب نگاهشان کنید.

talk-choose = یک گفتگو انتخاب کنید
talk-choose-hint = یا به کسی در نزدیکی سلام کنید.
talk-choose-alone = گفتگوهای شما در نوار کناری هستند.
talk-empty-hint =
    کاربران torTalk در این شبکه خودکار نمایش داده می‌شوند.
    بقیه را با دعوت‌نامه اضافه کنید.
talk-add = افزودن مخاطب
talk-empty-nearby = افرادی نزدیک شما هستند
talk-empty-nearby-hint = کسی را از فهرست انتخاب کنید و سلام کنید.
talk-empty-request = یک درخواست تماس دارید
talk-empty-request-hint = آن را در بالای فهرست باز کنید.
talk-empty-requests = چند درخواست تماس دارید
talk-empty-requests-hint = آن‌ها را در بالای فهرست باز کنید.
talk-emoji-complete = Tab برای درج { $name }
