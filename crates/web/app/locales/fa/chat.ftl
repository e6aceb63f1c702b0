web-album = آلبوم { $count } تایی
web-remove-files = { $count } فایل از این دستگاه برداشته شود؟
web-zoom = با دو انگشت یا چرخ ماوس بزرگ‌نمایی کنید.
web-delete-members = «حذف برای همه» اینجا نشانه‌ای می‌گذارد و از torTalk هر عضو همین را می‌خواهد. این کار برگشت‌پذیر نیست.

web-chat-missing = بخشی از این صفحه بارگیری نشد.

web-gallery = تصویر یا ویدیو

web-call-experimental = تماس در مرورگر آزمایشی است
web-call-keep-open = این صفحه را در طول تماس باز نگه دارید.
web-call-minimise = کوچک کردن تماس
web-call-devices = میکروفون و بلندگو
web-microphone-busy = میکروفون باز نشد. شاید برنامهٔ دیگری از آن استفاده می‌کند.
