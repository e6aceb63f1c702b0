# model-translated

side-profile = ملفك الشخصي

side-request-accepted = تم قبول الطلب
side-ask-more = { $count ->
    [one] طلب آخر
    [two] طلبان آخران
    [few] { $count } طلبات أخرى
    [many] { $count } طلبًا آخر
   *[other] { $count } طلب آخر
}

side-unsent = لم تُرسل:

side-asks = طلب إضافة

side-add-back = إضافة
side-looking = يظهر هنا من يفتح torTalk على شبكتك.
side-no-discovery = إعدادات الشبكة لديك توقف الاكتشاف على هذه الشبكة، لذلك لا يُعثر على الأشخاص القريبين.
side-change = تغيير الظهور
side-why-nobody = تشخيص الشبكة
side-near-below = { $count ->
    [zero] لا أحد جديد بالقرب منك
    [one] شخص جديد بالقرب منك
    [two] شخصان جديدان بالقرب منك
    [few] { $count } أشخاص جدد بالقرب منك
    [many] { $count } شخصًا جديدًا بالقرب منك
   *[other] { $count } شخص جديد بالقرب منك
}

side-words-only = يجد البحث الكلمات والأرقام، لا الرموز التعبيرية أو العلامات.
side-removed-found = النتائج في المحادثات مع جهات الاتصال المُزالة مخفية.
side-more-found = تُعرض أحدث النتائج فقط.
side-nobody-found = لم يُعثر على أشخاص
side-you = أنت:

side-menu = خيارات { $name }
side-really = التحقق من { $name }

side-safety = الأمان
side-safety-off = متوقف · المرحّلات ترى عنوان IP
side-safety-others = متوقف · قد ترى مرحّلات أخرى IP
side-safety-idle = متوقف · دون Tor
side-safety-onion = متوقف · بعض الاتصالات عبر Tor
side-safety-starting = الإرسال معلّق · Tor { $percent } %
side-safety-starting-local = الشبكة المحلية فقط · Tor { $percent } %
side-safety-on = مفعّل · عنوان IP مخفي على الإنترنت
side-safety-local = لا Tor · الشبكة المحلية فقط
side-safety-later = ليس بعد · أعد تشغيل torTalk
side-safety-failed = لا Tor · الرسائل تبقى هنا

side-safety-off-means = يرسل الأمان كل ما يغادر شبكتك المحلية عبر Tor، فيخفي عنوان IP عن المرحّلات وجهات الاتصال. تستغرق الرسائل وقتًا أطول، ولا يُعثر على القريبين إلا في الشبكات التي تثق بها.
side-safety-on-means = كل ما يغادر شبكتك المحلية يمر عبر Tor الذي يخفي عنوان IP الخاص بك.
side-safety-later-means = تستخدم عملية torTalk أخرى هذا الملف الشخصي. يسري الأمان بعد إعادة تشغيلها.
side-safety-starting-means = لا يخرج أي اتصال من شبكتك المحلية حتى يجهز Tor.
side-safety-no-tor = Tor غير متصل
side-safety-turn-off = إيقاف
side-safety-turn-on = تشغيل
side-safety-turning-on = لم يعمل بعد · لحظة
side-safety-turning-off = يجري إيقافه · لحظة
side-safety-turning-on-means = جارٍ إغلاق الاتصالات التي قد تكشف عنوان IP الخاص بك.
side-safety-turning-off-means = الأمان ما زال يعمل. بعد إيقافه ترى المرحّلات عنوان IP الخاص بك.
side-safety-failed-means = لا يخرج أي اتصال من شبكتك المحلية حتى يتصل Tor.
side-untrusted = الأمان يعمل، لذلك لا يبحث torTalk عن أشخاص في الشبكات غير الموثوقة.
side-relays-down = لا يعمل أي من مرحّلاتك. تتأخر الرسائل المرسلة عبرها.
side-trust = الثقة بهذه الشبكة

side-palette = البحث في الأشخاص والأوامر والإعدادات
side-palette-nothing = لا نتائج
side-palette-safety-on = تشغيل الأمان
side-palette-safety-off = إيقاف الأمان
side-palette-copy-invite = نسخ دعوتي
side-palette-quit = إنهاء torTalk

side-keys = اختصارات لوحة المفاتيح
side-keys-find = البحث في الأشخاص والأوامر والإعدادات
side-keys-search = البحث في هذه المحادثة
side-keys-next = المحادثة السابقة أو التالية
side-keys-first = الانتقال إلى المحادثة من 1 إلى 9
side-keys-send = إرسال
side-keys-line = بدء سطر جديد
side-keys-again = تعديل رسالتك الأخيرة (في حقل فارغ)
side-keys-through = العنصر التالي أو السابق
side-keys-close = إغلاق أو رجوع
side-keys-close-window = إغلاق النافذة
side-keys-size = تكبير، تصغير، إعادة الضبط
side-keys-this = عرض اختصارات لوحة المفاتيح

side-drafts-unsaved = مسوداتك أطول من أن تُحفظ وستضيع عند الخروج. أرسل بعضها أو اختصره.
side-drafts-failed = يتعذر الآن حفظ المسودات والرسائل غير المرسلة. ستضيع إذا خرجت من torTalk أو قفلته.
side-drafts-unreadable = تتعذر قراءة المسودات والرسائل غير المرسلة والمحادثات المكتومة المحفوظة. لن يُحفظ الجديد منها حتى تمكن قراءتها أو تتخلص منها.
side-drafts-discard = تجاهل المسودات المحفوظة
side-node-stalled = البرنامج الذي يشغّل هذا الملف الشخصي لا يستجيب. لم تُحفظ أحدث رسائلك ومسوداتك بعد، وقد تضيع إذا خرجت. استأنف ذلك البرنامج أو أنهِه.
side-settings-unsaved = يتعذّر حتى الآن حفظ إعداد غيّرته. سيُلغى التغيير إن توقف torTalk أو قُفل قبل ذلك، حتى لو كان إعداد الأمان.
side-key-change = جارٍ تشفير محادثاتك بمفتاح جديد: { $percent } ٪
side-key-replaced = لديك مفتاح جديد، وستنتقل إليه جهات الاتصال حين الوصول إليها. عيّن الآن كلمة سر جديدة، وأنشئ نسخة احتياطية جديدة، وأتلف ورقة الاستعادة القديمة.
side-lost-claimed = تم حفظ الرمز، لكن جهات اتصالك وحدها تستطيع التحقق منه. أضفها من جديد: إذا لم يكن الرمز من أحدث ورقة لديك فلن تتعرف عليك. ثم أنشئ نسخة احتياطية جديدة.
side-sheet-void = ورقة الاستعادة التي ألغيتها غير صالحة. احذف النسخ التي أنشأتها أو أتلفها.
side-sheet-interrupted = توقف torTalk بينما كانت ورقة استعادة جديدة مفتوحة. إن لم تكن قد أكدتها فهي غير صالحة ولم يتغير شيء.
