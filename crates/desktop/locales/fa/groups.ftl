# The "New" dialog, and the screens of groups. Model-translated.

side-new = تازه
side-new-search = جست‌وجوی مخاطبان، یا چسباندن دعوت‌نامه
side-new-contact-hint = دعوت‌نامهٔ خود را بفرستید یا دعوت‌نامهٔ او را وارد کنید
side-new-contacts = مخاطبان
group-on = روشن
group-invite = دعوت
group-edit-title = ویرایش گروه
group-chip-remove = لغو انتخاب { $name }
group-link-create = ساختن پیوند
group-join-seen = اعضا نام و رله‌های شما را خواهند دید.
group-join-address = اگر عضوی رله داشته باشد، آن رله می‌تواند نشانی IP شما را ببیند.
group-mentioned = از شما نام برده است
group-preview-author = { $name }:
group-delete-everyone-means = «حذف برای همه» اینجا نشانه‌ای می‌گذارد و از torTalk هر عضو همین را می‌خواهد. این کار برگشت‌پذیر نیست.

group-member-requests = درخواست مخاطب از اعضای گروه‌ها
group-member-requests-means = اعضای گروه‌های شما می‌توانند برایتان درخواست مخاطب بفرستند.
group-storage = سقف فضای هر گروه، به MiB
group-storage-total = سقف فضای همهٔ گروه‌ها، به MiB
group-storage-means = با رسیدن به سقف، پیام‌های تازه پذیرفته نمی‌شوند.
