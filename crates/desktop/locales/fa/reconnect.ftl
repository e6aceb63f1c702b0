# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = اتصال دوباره
people-add-reconnect-text = اگر پیام‌هایتان دیگر به هم نمی‌رسد از این استفاده کنید. در صورت نیاز با این دعوت‌نامه درخواست مخاطب تازه‌ای می‌فرستد.
people-add-reconnect-pending = درخواست شما هنوز پذیرفته نشده است. این دکمه دعوت‌نامه را ذخیره می‌کند. برای اطمینان از فرستادن درخواست تازه، پیامی بنویسید.
people-add-reconnected = دعوت‌نامه ذخیره شد. torTalk در صورت نیاز با آن به مخاطب می‌رسد.
