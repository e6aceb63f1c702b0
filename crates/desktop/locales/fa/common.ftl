# model-translated

more = بیشتر
edit-cut = برش
edit-copy = کپی
edit-paste = جای‌گذاری
edit-select-all = انتخاب همه
edit-too-long = چیزی درج نشد: این کادر حداکثر { $limit } کیلوبایت متن می‌گیرد. بخش کوتاه‌تری را جای‌گذاری کنید.

notify-somebody = پیام جدیدی دارید
tray-open = باز کردن torTalk
tray-pause = توقف موقت اعلان‌ها
tray-quit = خروج از torTalk

machine-invite-file = دعوت‌نامه torTalk
machine-saved = در { $file } ذخیره شد
machine-sheet-saved = در { $file } ذخیره شد. فایل را به جایی بیرون از این رایانه منتقل کنید.
machine-sheet-copied = کپی شد. برنامه‌های دیگر می‌توانند بریده‌دان را بخوانند، پس همین حالا آن را در جای امنی جای‌گذاری کنید.
machine-no-printer = پنجره چاپ یا نمایشگر PDF پیدا نشد. برگه را ذخیره کنید یا رونویسی کنید.
machine-no-browser = مرورگری باز نشد. یک مرورگر پیش‌فرض تعیین کنید یا پیوند را کپی کنید.
machine-not-copied = اینجا نمی‌شود تصویر را کپی کرد؛ به‌جایش ذخیره‌اش کنید
machine-no-dialog = پنجرهٔ انتخاب پرونده در دسترس نیست. تصویر را کپی کنید و اینجا بچسبانید.
machine-file-gone = این فایل دیگر آنجا نیست.
machine-file-denied = اجازه باز کردن این فایل را ندارید.
machine-file-unread = این فایل خوانده نمی‌شود.
machine-file-no-picture = این تصویر PNG، JPEG یا WebP نیست.
machine-file-large = این تصویر خیلی بزرگ است.
machine-nothing-copied = هیچ تصویری کپی نشده است.
machine-camera-gone = دوربین دیگر وصل نیست.
machine-camera-unknown = قالب ویدیوی این دوربین پشتیبانی نمی‌شود.

notify-join-request = درخواست پیوستن جدید
notify-accepted = درخواست شما پذیرفته شد
notify-reaction = به پیام شما با { $emoji } واکنش داد
notify-reacted = به پیام شما واکنش داد
