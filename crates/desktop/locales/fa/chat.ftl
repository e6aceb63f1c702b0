# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = در دسترس نیست. شاید نسخهٔ دیگری از torTalk روی این نمایه در حال اجرا باشد.

chat-reply-plain = این پاسخ به‌صورت متن ساده و بدون نقل‌قول فرستاده می‌شود.

chat-reacted-both = شما و { $name } با { $emoji } واکنش دادید

chat-interrupted-message = پیام همین حالا حذف یا ناپدید شد.
chat-interrupted-contact = این مخاطب حذف شده یا کلید تازه‌ای دارد، پس نامش تغییر نکرد.
chat-interrupted-key = این مخاطب همین حالا کلیدش را عوض کرد.
chat-interrupted-removed = این مخاطب همین حالا حذف شد.
chat-forward-location = یکی از پرونده‌ها دادهٔ مکانی دارد که همراهش فرستاده می‌شود.
chat-forwarding = پروندهٔ بزرگی برای بازارسال آماده می‌شود. torTalk را باز و بدون قفل نگه دارید.
chat-forward-interrupted = torTalk هنگام بازارسال یک پروندهٔ بزرگ بسته، قفل یا دوباره راه‌اندازی شد. گفتگوهای گیرندگان را بررسی کنید و آنچه نیست را دوباره بازارسال کنید.
chat-delete-me-means = «حذف برای من» فقط از این رایانه حذف می‌کند و برگشت‌پذیر نیست.
chat-delete-undelivered = پیام‌های تحویل‌نشده فرستاده نمی‌شوند. پیامی که رله یا مخاطبی آن را دارد ممکن است هنوز برسد.
chat-delete-files = فایل‌هایی که { $name } هنوز دریافت نکرده تا ۱۴ روز در دسترس می‌مانند. برای پس گرفتن، نخست ارسال را لغو کنید.
chat-delete-saved-files = فایل‌هایی که در پوشه‌ای ذخیره یا دانلود کرده‌اید همان‌جا می‌مانند.

chat-timer-menu = پیام‌های ناپدیدشونده…
chat-expires = زمان ناپدید شدن: { $time }
chat-timer-now = { $change } (اکنون: { $time })

chat-copy-draft = کپی پیش‌نویس
chat-archive-back = بایگانی: بازگشت به گفتگوها
chat-clear-still-sent = استثنا: درخواست تماس، تغییر زمان‌سنج یا حذف برای همه که تحویل نشده باشد، می‌ماند و فرستاده می‌شود.
chat-remove-history = تاریخچهٔ گفتگو هم حذف شود
chat-remove-history-means = تاریخچهٔ گفتگو برای همیشه از این رایانه حذف می‌شود و در دستگاه { $name } می‌ماند.
chat-export-omitted = در { $file } ذخیره شد. پیام‌های ناپدیدشوندهٔ کنارگذاشته: { $count }

chat-settings-failed = تنظیمات سیستم باز نشد.

chat-menu-more = گزینه‌های بیشتر
