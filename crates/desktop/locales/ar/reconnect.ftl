# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = إعادة الاتصال
people-add-reconnect-text = استخدم هذا إذا لم تعد رسائلكما تصل. يرسل عند الحاجة طلب إضافة جديدًا بهذه الدعوة.
people-add-reconnect-pending = لم يُقبل طلبك بعد. يحفظ الزر هذه الدعوة. ولتضمن إرسال طلب جديد أيضًا، اكتب رسالة.
people-add-reconnected = حُفظت الدعوة. يستخدمها torTalk عند الحاجة للوصول إلى جهة الاتصال.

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
    لا يمكن استخدام أي مرحّل لدى { $name }. تعرض صفحة جهة الاتصال السبب.
    إذا توقف نهائيًا، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
doctor-contact-no-onion =
    { view-contact-no-onion }
    اطلب منه تحديث torTalk ثم اتصلا مرة على شبكة تثقان بها، أو اطلب منه إضافة مرحّل وإرسال دعوة جديدة.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال». عند تشغيل وضع الأمان، يتطلب ذلك مرحّلًا أو شبكة يثق بها كلاكما.
doctor-contact-no-key =
    { view-contact-no-key }
    تحقق أولًا من ساعة هذا الحاسوب. إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
doctor-contact-unanswered =
    { view-contact-unanswered }
    إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
