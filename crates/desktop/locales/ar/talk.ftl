# model-translated

talk-verified = تم التحقق من { $name }

talk-safety-off = الأمان متوقف · المرحّلات ترى عنوان IP
talk-safety-others = الأمان متوقف · قد ترى مرحّلات جهات اتصالك عنوان IP
talk-safety-idle = الأمان متوقف
talk-safety-starting = الأمان يعمل · الإرسال معلّق حتى يجهز Tor
talk-safety-starting-local = الأمان مفعّل · الشبكة المحلية فقط حتى يجهز Tor
talk-safety-on = الأمان مفعّل · عنوان IP مخفي خارج شبكتك المحلية
talk-safety-local = Tor غير متصل · الشبكة المحلية فقط
talk-safety-failed = Tor غير متصل · لا تغادر أي رسالة هذا الحاسوب
talk-safety-turning-on = لم يعمل الأمان بعد
talk-safety-turning-off = يجري إيقاف الأمان

talk-search = بحث في هذه المحادثة
talk-search-above = النتيجة السابقة
talk-search-below = النتيجة التالية
talk-search-close = إنهاء البحث
talk-hits = { $at } من { $count }
talk-no-hits = لا نتائج
talk-words-only = كلمات فقط

talk-mark-read = تعليم كمقروءة

talk-new = جديد
talk-reconnect-them = طلب لإعادة الاتصال مع { $name }
talk-reconnect-me = طلب من { $name } لإعادة الاتصال
talk-said = { $name }: { $text }، { $time }

talk-up = { $count ->
    [one] رسالة جديدة بالأعلى
    [two] رسالتان جديدتان بالأعلى
    [few] { $count } رسائل جديدة بالأعلى
    [many] { $count } رسالة جديدة بالأعلى
   *[other] { $count } رسالة جديدة بالأعلى
}

talk-emoji-search = ابحث عن رمز (بالإنجليزية)
talk-emoji-none = لا نتائج
talk-emoji-tone = لون البشرة
talk-emoji-smileys = وجوه
talk-emoji-people = أشخاص
talk-emoji-nature = حيوانات وطبيعة
talk-emoji-food = طعام وشراب
talk-emoji-travel = سفر وأماكن
talk-emoji-activities = أنشطة
talk-emoji-objects = أشياء
talk-emoji-symbols = رموز
talk-emoji-flags = أعلام
talk-too-long = { $count ->
    [zero] الطول مناسب
    [one] أطول من اللازم بحرف واحد
    [two] أطول من اللازم بحرفين
    [few] أطول من اللازم بـ { $count } أحرف
    [many] أطول من اللازم بـ { $count } حرفًا
   *[other] أطول من اللازم بـ { $count } حرف
}

talk-not-sent = لم تُرسل
talk-not-sent-long = أطول من أن تُرسل

talk-no-own-relay = ربما وصلت بالفعل. ليس لديك مرحّل يعمل، لذا لا تصلك الإيصالات والردود إلا أثناء اتصال أحدكما بالآخر أو عبر جهة اتصال مشتركة. راجع المرحّلات في الإعدادات.

talk-shorten = اختصارها وإرسالها مجددًا

talk-copy-marked = نسخ المحدد
talk-copy-link = نسخ الرابط
talk-where-short = تفاصيل التسليم

talk-link-doubt = بعض حروف هذا الاسم قد تشبه حروفًا أخرى. دقّق فيها جيدًا.

talk-choose = اختر محادثة
talk-choose-hint = أو ألقِ التحية على شخص قريب.
talk-choose-alone = محادثاتك في الشريط الجانبي.
talk-empty-hint =
    يظهر مستخدمو torTalk على هذه الشبكة تلقائيًا.
    أضف غيرهم بدعوة.
talk-add = إضافة جهة اتصال
talk-empty-nearby = هناك أشخاص بالقرب منك
talk-empty-nearby-hint = اختر شخصًا من القائمة وألقِ التحية.
talk-empty-request = لديك طلب اتصال
talk-empty-request-hint = افتحه في أعلى القائمة.
talk-empty-requests = لديك طلبات اتصال
talk-empty-requests-hint = افتحها في أعلى القائمة.
talk-emoji-complete = Tab لإدراج { $name }
