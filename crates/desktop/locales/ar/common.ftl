# model-translated

more = المزيد
edit-cut = قص
edit-copy = نسخ
edit-paste = لصق
edit-select-all = تحديد الكل
edit-too-long = لم يُدرج شيء: يتسع هذا الحقل لـ { $limit } كيلوبايت من النص كحد أقصى. الصق جزءًا أقصر.

notify-somebody = لديك رسالة جديدة
tray-open = فتح torTalk
tray-pause = إيقاف الإشعارات مؤقتًا
tray-quit = إنهاء torTalk

machine-invite-file = دعوة torTalk
machine-saved = حُفظ في { $file }
machine-sheet-saved = حُفظت في { $file }. انقل الملف إلى خارج هذا الحاسوب.
machine-sheet-copied = تم النسخ. يمكن للتطبيقات الأخرى قراءة الحافظة، فالصقها الآن في مكان آمن.
machine-no-printer = لم يُعثر على نافذة طباعة أو عارض PDF. احفظ الورقة أو انسخها بخط اليد.
machine-no-browser = تعذّر فتح متصفح. عيّن متصفحًا افتراضيًا أو انسخ الرابط.
machine-not-copied = لا يمكن نسخ الصور هنا، لكن يمكنك حفظها
machine-no-dialog = لا يتوفر مربع حوار للملفات. انسخ الصورة والصقها هنا.
machine-file-gone = لم يعد هذا الملف موجودًا.
machine-file-denied = ليس لديك إذن لفتح هذا الملف.
machine-file-unread = لا يمكن قراءة هذا الملف.
machine-file-no-picture = هذه ليست صورة PNG أو JPEG أو WebP.
machine-file-large = هذه الصورة كبيرة جدًا.
machine-nothing-copied = لم تُنسخ أي صورة.
machine-camera-gone = لم تعد الكاميرا موجودة.
machine-camera-unknown = تنسيق فيديو هذه الكاميرا غير مدعوم.

notify-join-request = طلب انضمام جديد
notify-accepted = قُبل طلبك
notify-reaction = تفاعل مع رسالتك بـ { $emoji }
notify-reacted = تفاعل مع رسالتك
