# model-translated

people-start-title = بماذا يناديك الناس؟
people-start-text = بلا حساب ولا رقم هاتف ولا حاجة إلى إنترنت.
people-start-name = اسمك
people-start-go = ابدأ
people-start-busy = جارٍ البدء…
people-start-empty = اكتب اسمًا ليعرف الآخرون من معهم.
people-name-long = هذا الاسم طويل جدًا. اجعله أقصر قليلًا.
people-name-unseen = في هذا الاسم حرف لا يُرى. اكتب الاسم من جديد.

people-choose-title = من أنت؟
people-choose-text = على هذا الحاسوب أكثر من ملف شخصي.

people-lock-title = كلمة السر
people-lock-text = تفتح رسائلك على هذا الحاسوب.
people-lock-field = كلمة السر
people-lock-show = إظهار كلمة السر
people-lock-hide = إخفاء كلمة السر
people-lock-go = فتح
people-lock-busy = جارٍ الفتح…
people-lock-wrong = كلمة السر غير صحيحة. تأكد أن Caps Lock غير مفعّل، ثم حاول مرة أخرى.

people-opening = جارٍ الفتح…

people-damaged-title = رسائلك تالفة
people-damaged-text = لم يعد ممكنًا قراءة ملف جهات اتصالك ورسائلك كاملًا. هويتك في أمان.
people-damaged-contacts = جهات الاتصال: أُنقذ { $saved } وفُقد { $lost }
people-damaged-messages = الرسائل: أُنقذ { $saved } وفُقد { $lost }
people-damaged-after = بعد ذلك يُطلب من جهات اتصالك ما كتبوه وفُقد. يبقى الملف التالف بجانب الملف الجديد.
people-damaged-go = المتابعة بما أُنقذ
people-damaged-busy = جارٍ الإنقاذ…
people-damaged-backup = إن كانت لديك نسخة احتياطية فضع ملفاتها في المجلد بدلًا من ذلك ثم أعد المحاولة.

people-broken-title = تعذّر فتح torTalk
people-broken-again = إعادة المحاولة
people-broken-copy = نسخ هذا النص
people-broken-folder = إظهار المجلد

people-add-title = إضافة شخص
people-add-mine = دعوتك
people-add-theirs = دعوة غيرك
people-add-mine-text = من يمسح هذا الرمز يمكنه أن يلقي عليك التحية.
people-add-mine-near = من يمسح هذا الرمز يمكنه أن يلقي عليك التحية ما دمتما على شبكة Wi-Fi نفسها.
people-add-theirs-text = الصق الدعوة التي وصلتك أو امسحها بالكاميرا.
people-code-name = دعوتك على شكل رمز QR
people-code-wait = لحظة…
people-code-larger = تكبير رمز QR
people-code-copy = نسخ الدعوة
people-code-copied = نُسخت
people-code-copy-picture = نسخ الصورة
people-code-save = حفظ الصورة
people-code-print = طباعة
people-add-invite = الدعوة التي وصلتك
people-add-camera = مسح بالكاميرا
people-add-camera-stop = إيقاف الكاميرا
people-add-camera-wait = جارٍ تشغيل الكاميرا…
people-add-camera-name = ما تراه الكاميرا
people-add-camera-text = ضع رمز QR الخاص بالشخص الآخر أمام الكاميرا.
people-add-picture = فتح صورة
people-add-clipboard = لصق صورة منسوخة
people-add-reading = جارٍ قراءة الصورة…
people-add-nothing = لا توجد دعوة في هذه الصورة. التقط صورة يظهر فيها رمز QR كله واضحًا مع إطاره الأبيض.
people-add-drop-hint = يمكنك أيضًا سحب صورة إلى هذه النافذة.
people-add-found = هذه دعوة.
people-add-found-near = هذه دعوة قصيرة: لا تعمل إلا وصاحبها قريب.
people-add-found-mine = هذه دعوتك أنت. أرسلها إلى الآخرين، والصق هنا ما يرسلونه إليك.
people-add-found-friend = هذه دعوة { $name }، وهو في قائمتك بالفعل.
people-add-found-blocked = صاحب هذه الدعوة محظور عندك. إذا أضفته فستصلك رسائله من جديد.
people-add-name = الاسم الذي تختاره له
people-add-name-hint = الاسم الذي تختاره له (يمكن لاحقًا)
people-add-words = كلمات قليلة إليه
people-add-words-hint = كلمات قليلة إليه (اختياري)
people-add-words-long = هذا طويل على تحية أولى. اكتب الباقي بعد أن يقبل.
people-add-learn = سيعرف اسمك وكيف يصل إليك.
people-add-go = إلقاء التحية
people-add-open = اكتب إلى { $name }
people-near-text = القريبون منك لا يحتاجون إلى دعوة. تجدهم في القائمة.
people-dropped-invite = دعوة
people-dropped-friend = { $name }، في قائمتك بالفعل
people-dropped-mine = دعوتك أنت
people-dropped-blocked = شخص حظرته
people-dropped-nothing = لا توجد دعوة
people-drop = أفلت صورة رمز QR هنا

people-invite-none = لا توجد دعوة في هذا النص. تبدأ الدعوة بـ «mesh:».
people-invite-cut = آخر هذه الدعوة ناقص. انسخها كاملةً مرة أخرى.
people-invite-typo = في هذه الدعوة خطأ كتابي. انسخها كاملةً مرة أخرى.
people-invite-behind = بعد آخر هذه الدعوة شيء زائد. انسخ الدعوة وحدها.
people-invite-several = في هذا النص دعوتان مختلفتان. انسخ التي تريدها وحدها.
people-invite-newer = هذه الدعوة من إصدار أحدث من torTalk. حدّث إصدارك لتستخدمها.
people-invite-made-wrongly = هذه الدعوة لم تُنشأ كما يجب. اطلب دعوة جديدة.

people-request-head = شخص جديد
people-request-title = شخص باسم «{ $name }» يلقي التحية
people-request-title-nameless = شخص بلا اسم يلقي التحية
people-digits = يبدأ رقمه في torTalk بـ { $digits }
people-request-wordless = لم يكتب شيئًا معها.
people-request-accept = قبول
people-request-ignore = تجاهل
people-request-block = حظر
people-request-learn = لن يعرف أنك رأيت هذا إلا إذا قبلت. عندها يعرف كيف يصل إليك، ويمكنكما أن تتراسلا.
people-request-gone = لم يعد الطلب قائمًا
people-request-gone-text = إما أنك قررت بالفعل، أو مضى عليه وقت طويل. يمكنه أن يطلب مرة أخرى.
people-request-blocked = محظور
people-request-blocked-text = لا يصلك شيء مما يكتبه، ولا يمكنه أن يطلب مرة أخرى.
people-request-unblock = السماح له بالطلب مجددًا

people-namesake = هذا ليس { $name } الذي في قائمتك
people-namesake-text = يستطيع أي شخص أن يحمل هذا الاسم. هل يقول إنه { $name } وإن لديه جهازًا جديدًا؟ إذن اتصل بـ { $name } أو اذهب إليه واسأله قبل أن تقبل.
people-namesake-verified = سبق أن قارنت الأرقام مع { $name }، وهذا شخص آخر. هل يقول إنه { $name } وإن لديه جهازًا جديدًا؟ إذن اتصل بـ { $name } أو اذهب إليه واسأله قبل أن تقبل.

people-hello-title = «{ $name }» بالقرب منك
people-hello-title-nameless = شخص بلا اسم بالقرب منك
people-hello-wants = «{ $name }» بالقرب منك وقد أضافك
people-hello-wants-nameless = شخص بلا اسم بالقرب منك وقد أضافك
people-hello-learn = سيعرف اسمك وكيف يصل إليك، ثم يقرر هل يقبل.
people-hello-accept-learn = سيعرف كيف يصل إليك، ويمكنكما أن تتراسلا.
people-hello-gone = لم يعد بالقرب منك
people-hello-gone-text = عندما يعود تجده في القائمة.

people-verify-title = هل هذا { $name } حقًا؟
people-verify-text = اجلسا معًا أو تحدّثا بالهاتف، وليقرأ كل منكما هذه الأرقام للآخر. يجب أن تريا الأرقام نفسها.
people-verify-wait = لحظة…
people-verify-same = متطابقة
people-verify-differ = مختلفة
people-verify-why = إن كانت مختلفة، فهذا ليس { $name }، أو أن لدى { $name } شخصًا آخر بدلًا منك.
people-verify-done = سبق أن قارنتما الأرقام وكانت متطابقة.
people-differ-title = أعيدا قراءة سطر واحد
people-differ-text = الأرجح أنها مجرد زلة لسان.
people-differ-then = هل ما زالت مختلفة؟ إذن لدى أحدكما دعوة شخص آخر. لا تكتب شيئًا لا يصح أن يعرفه إلا { $name }.
people-differ-do = احظر جهة الاتصال هذه. ثم ليُضف كل منكما الآخر من جديد، من شاشته مباشرةً.
people-differ-again = المقارنة مجددًا
people-differ-block = حظر جهة الاتصال هذه

people-rename-title = بماذا تنادي { $name }؟
people-rename-text = لا يرى هذا الاسم أحد غيرك.
people-rename-field = الاسم
people-rename-go = إعادة التسمية
people-rename-empty = اكتب اسمًا.
people-rename-twice = في قائمتك شخص آخر بالاسم نفسه.

people-remove-title = هل تريد إزالة { $name }؟
people-remove-talk = لن يمكنكما أن تتراسلا إلا إذا أضفت { $name } من جديد. ويمكنه أن يطلب منك ذلك.
people-remove-waiting = تُلغى الرسائل التي لم تُسلَّم. وقد تصل الرسالة التي لدى مرحّل أو جهة اتصال بالفعل.
people-remove-told = لن يُخبَر بذلك. وما يعرفه للوصول إليك لن يعمل بعد الآن.
people-remove-kept = تبقى رسائلكما على الجهازين. إذا أضفت { $name } من جديد فستجدها هنا.
people-remove-go = إزالة { $name }

people-block-title = هل تريد حظر { $name }؟
people-block-in = لن يصلك شيء مما يكتبه { $name }، ولن يمكنك أن تكتب إلى { $name }.
people-block-told = لن يُخبَر بذلك، لكنه قد يلاحظ أن رسائله لا تصل.
people-block-kept = تبقى رسائلك. يمكنك إلغاء حظر { $name } متى شئت، وقد يصلك حينها ما كتبه في أثناء الحظر.
people-block-go = حظر { $name }

people-sheet-title = ورقة الاستعادة
people-sheet-text = اطبعها أو احفظها أو دوّنها، وأبقِها بعيدًا عن هذا الحاسوب. من يملكها يستطيع أن يحلّ محلك. لن تُعرض مرة أخرى.
people-sheet-pending = لن يتغير شيء حتى تؤكد.
people-sheet-confirm = حفظتها بأمان

contact-title = تفاصيل جهة الاتصال
contact-open-chat = فتح المحادثة
contact-safety-number = رقم الأمان
contact-verified = تم التحقق
contact-unverified = لم يتم التحقق
contact-mute = كتم الإشعارات
contact-no-relay = لا مرحّل
contact-no-relay-means = تصل الرسائل مباشرة أو عبر جهة اتصال مشتركة.
contact-relay-untried = لم يُجرَّب بعد
contact-added = أُضيف: { $date }
