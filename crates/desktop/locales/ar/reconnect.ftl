# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = إعادة الاتصال
people-add-reconnect-text = استخدم هذا إذا لم تعد رسائلكما تصل. يرسل طلب إضافة جديدًا بهذه الدعوة.

doctor-contact-key-disowned =
    أُبلغ عن سرقة مفتاح { $name }، ولم يثبت له مفتاح جديد.
    اسأله شخصيًا أو عبر الهاتف قبل أن تقبل طلبًا باسمه.
doctor-contact-unproved =
    يدّعي طلب إضافة دون دليل أنه من مفتاح جديد لـ { $name }.
    اسأله شخصيًا أو عبر الهاتف، واحذف جهة الاتصال القديمة إن صحّ ذلك.
doctor-contact-not-accepted =
    { $name } متصل، لكنك لست ضمن جهات اتصاله.
    اطلب منه أن يضيفك من جديد.
doctor-contact-no-relay =
    تعذّر الوصول إلى أي مرحّل لـ { $name }.
    إذا توقف نهائيًا، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
doctor-contact-unconfirmed =
    لم يؤكد { $name } مفتاحك الجديد بعد، وقد يظل يكتب إلى القديم.
    إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
doctor-contact-no-key =
    لا يُعرف مفتاح صالح لـ { $name }، لذا تنتظر الرسائل.
    إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
doctor-contact-unanswered =
    لم يرد { $name } منذ أكثر من يوم.
    إذا كان قد اتصل، فتبادلا دعوتين جديدتين من «إضافة جهة اتصال».
