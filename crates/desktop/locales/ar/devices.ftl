# Linked devices. Model-translated.

devices-unnamed = جهاز بلا اسم
devices-join-invite = هذه دعوة وليست رمز ربط. اختر «ربط جهاز» على جهازك الرئيسي.
devices-join-newer = هذا الرمز من إصدار أحدث من torTalk. حدّث هذا الجهاز.
devices-join-no-code = لم يُعثر على رمز ربط في هذه الصورة. استخدم صورة تُظهر رمز QR كاملًا.
devices-group-picture = اختر صورتها من جديد عندئذ.
devices-restore-link-means = لحاسوب آخر. تصل محادثاتك إلى كليهما، ولا حاجة إلى نسخة احتياطية.
devices-restore-go-means = الجهاز الآخر ضاع أو مُحي أو لم يعد مستخدمًا.
devices-move = إنه هاتف: انقل ملفي الشخصي إلى هنا
devices-move-means = يصبح هذا الحاسوب جهازك الرئيسي، ثم تربط الهاتف به.
devices-move-text = على الهاتف، افتح الأجهزة في الإعدادات وانقل ملفك الشخصي. يحفظ ذلك النسخة الاحتياطية ويوقف الصفحة.
devices-recover-other = هذه الورقة ليست لجهازك الرئيسي. أنشئ ملفًا شخصيًا جديدًا لاستردادها.
devices-code-page = على الهاتف، افتح صفحة torTalk واختر «الربط بجهازي الرئيسي» ثم امسح هذا الرمز.
