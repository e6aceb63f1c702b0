# model-translated

system-close-title = آیا torTalk در حال اجرا بماند؟
system-close-text = این میزکار سینی سیستم ندارد، پس هیچ نمادی نشان نمی‌دهد که torTalk در حال اجراست. برای بازگرداندن پنجره، آن را دوباره اجرا کنید. اگر خارج شوید، پیام‌ها تا اجرای بعدی منتظر می‌مانند.
system-close-locked = این میزکار سینی سیستم ندارد، پس هیچ نمادی نشان نمی‌دهد که torTalk در حال اجراست. تا وقتی دوباره اجرایش نکنید و نمایه‌تان را باز نکنید پیامی دریافت نمی‌کند.
system-close-shared = این میزکار سینی سیستم ندارد، پس نمادی اجرای برنامه را نشان نمی‌دهد. اگر خارج شوید، فرایند دیگری از torTalk همچنان پیام‌ها را دریافت می‌کند، اما اعلانی نمی‌گیرید.
system-close-keep = در حال اجرا بماند
system-close-sheet = پیش از بستن torTalk این برگه را تأیید یا لغو کنید. کد آن تا تأیید نکنید معتبر نیست.
system-unsaved-title = بدون ذخیره خارج می‌شوید؟
system-unsaved-text = آخرین پیش‌نویس‌ها و پیام‌های شما هنوز ذخیره نشده‌اند و اگر اکنون خارج شوید ممکن است از دست بروند. اگر تا وقتی این پرسش باز است ذخیره شوند، torTalk خودش بسته می‌شود.
system-background-off = با بستن پنجره از torTalk خارج می‌شوید.
system-background-no-tray = این میزکار سینی سیستم ندارد، پس هنگام بستن پنجره پرسیده می‌شود که اجرا ادامه یابد یا نه.
system-not-receiving = هنوز پیامی نمی‌تواند برسد. برای ادامه torTalk را باز کنید.
system-paused = اعلان‌ها موقتاً متوقف شده‌اند
system-resume = ازسرگیری اعلان‌ها
system-no-notifications = اعلانی نمایش داده نمی‌شود: هیچ سرویس اعلانی در این میزکار پاسخ نمی‌دهد.
system-no-opengl = برنامهٔ torTalk به OpenGL 2.0 یا جدیدتر نیاز دارد و نتوانست آن را راه بیندازد. درایور گرافیک یا این بسته‌ها را نصب کنید. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = برنامهٔ torTalk نمی‌تواند به نمایشگر وصل شود. بررسی کنید که نشست میزکار در حال اجرا و این بسته‌ها نصب باشند. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = برنامهٔ torTalk بسته شد، چون پنجره‌اش دیگر رسم نمی‌شد. آن را دوباره اجرا کنید.
