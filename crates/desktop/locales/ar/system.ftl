# model-translated

system-close-title = هل تريد إبقاء torTalk قيد التشغيل؟
system-close-text = لا توجد منطقة إشعارات في سطح المكتب هذا، لذا لن تظهر أيقونة تدل على أن torTalk يعمل. شغّله مرة أخرى لاستعادة النافذة. إذا أنهيته، تنتظر الرسائل حتى التشغيل التالي.
system-close-locked = لا يحتوي سطح المكتب هذا على شريط نظام، فلن تدل أي أيقونة على أن torTalk يعمل. ولن يستقبل رسائل حتى تشغّله من جديد وتفتح ملفك الشخصي.
system-close-shared = لا يحتوي سطح المكتب هذا على منطقة إشعارات، فلن تظهر أيقونة تدل على أن التطبيق يعمل. إذا خرجت فستواصل عملية torTalk أخرى استلام رسائلك، لكن دون إشعارات.
system-close-keep = إبقاؤه قيد التشغيل
system-close-sheet = أكّد هذه الورقة أو ألغِها قبل إغلاق torTalk. لا يصبح رمزها صالحًا إلا بعد تأكيدها.
system-unsaved-title = الخروج دون حفظ؟
system-unsaved-text = لم تُحفظ أحدث مسوداتك ورسائلك بعد، وقد تضيع إذا خرجت الآن. إذا حُفظت وهذا السؤال مفتوح، فسيُغلق torTalk تلقائيًا.
system-background-off = إغلاق النافذة ينهي torTalk.
system-background-no-tray = لا توجد منطقة إشعارات في سطح المكتب هذا، لذا تُسأل عند إغلاق النافذة عن مواصلة التشغيل.
system-not-receiving = لا يمكن أن تصل الرسائل بعد. افتح torTalk للمتابعة.
system-paused = الإشعارات متوقفة مؤقتًا
system-resume = استئناف الإشعارات
system-no-notifications = لا يمكن عرض الإشعارات: لا توجد خدمة إشعارات تستجيب على سطح المكتب هذا.
system-no-opengl = يحتاج torTalk إلى OpenGL 2.0 أو أحدث وتعذّر تشغيله. ثبّت برنامج تشغيل الرسوميات أو هذه الحزم. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = يتعذّر على torTalk الاتصال بالشاشة. تأكد من أن جلسة سطح المكتب تعمل وأن هذه الحزم مثبّتة. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = انتهى torTalk لتعذّر رسم نافذته. شغّله مرة أخرى.
