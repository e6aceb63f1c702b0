# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = اتصال دوباره
people-add-reconnect-text = اگر پیام‌هایتان دیگر به هم نمی‌رسد از این استفاده کنید. در صورت نیاز با این دعوت‌نامه درخواست مخاطب تازه‌ای می‌فرستد.
people-add-reconnect-pending = درخواست شما هنوز پذیرفته نشده است. این دکمه دعوت‌نامه را ذخیره می‌کند. برای اطمینان از فرستادن درخواست تازه، پیامی بنویسید.
people-add-reconnected = دعوت‌نامه ذخیره شد. torTalk در صورت نیاز با آن به مخاطب می‌رسد.

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    هیچ‌یک از رله‌های { $name } قابل استفاده نیست. دلیل آن در صفحهٔ مخاطب آمده است.
    اگر برای همیشه از کار افتاده، در «افزودن مخاطب» دعوت‌نامه‌های تازه رد و بدل کنید.
doctor-contact-no-onion =
    { view-contact-no-onion }
    از او بخواهید torTalk را به‌روز کند و یک بار در شبکه‌ای که هر دو به آن اعتماد دارید متصل شوید. یا بخواهید رله‌ای بیفزاید و دعوت‌نامه تازه بفرستد.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    اگر آنلاین بوده، در «افزودن مخاطب» دعوت‌نامه‌های تازه رد و بدل کنید. وقتی ایمنی روشن است، این کار به رله یا شبکه‌ای که هر دو به آن اعتماد دارید نیاز دارد.
doctor-contact-no-key =
    { view-contact-no-key }
    نخست ساعت این رایانه را بررسی کنید. اگر آنلاین بوده، در «افزودن مخاطب» دعوت‌نامه‌های تازه رد و بدل کنید.
doctor-contact-unanswered =
    { view-contact-unanswered }
    اگر آنلاین بوده، در «افزودن مخاطب» دعوت‌نامه‌های تازه رد و بدل کنید.
