# model-translated

people-start-title = ما اسمك؟
people-start-text = بلا حساب ولا رقم هاتف ولا حاجة إلى إنترنت.
people-start-name = اسمك
people-start-go = ابدأ
people-start-busy = جارٍ البدء…
people-start-empty = اكتب اسمًا ليعرف الآخرون من معهم.
people-name-long = هذا الاسم طويل جدًا. اجعله أقصر قليلًا.
people-name-unseen = في هذا الاسم حرف لا يُرى. اكتب الاسم من جديد.

people-choose-title = اختر ملفًا شخصيًا
people-choose-text = على هذا الحاسوب أكثر من ملف شخصي.

people-lock-title = أدخل كلمة السر
people-lock-text = تفتح رسائلك على هذا الحاسوب.
people-lock-elsewhere = هذا الملف الشخصي مفتوح في برنامج آخر، لذا يمكن قراءة رسائلك دون كلمة السر إلى أن يتوقف.
people-lock-field = كلمة السر
people-lock-show = إظهار كلمة السر
people-lock-hide = إخفاء كلمة السر
people-lock-go = فتح القفل
people-lock-forgot = نسيت كلمة السر
people-lock-busy = جارٍ الفتح…
people-lock-wrong = كلمة السر غير صحيحة. تأكد أن Caps Lock غير مفعّل، ثم حاول مرة أخرى.

people-opening = جارٍ الفتح…

people-damaged-title = قاعدة البيانات تالفة
people-damaged-text = تتعذّر قراءة جزء من ملف جهات اتصالك ورسائلك. مفتاح هويتك سليم.
people-damaged-contacts = جهات الاتصال: يمكن استرداد { $saved } وفُقد { $lost }
people-damaged-messages = الرسائل: يمكن استرداد { $saved } وفُقد { $lost }
people-damaged-after = بعد الإصلاح يطلب torTalk من جهات اتصالك إعادة إرسال رسائلهم المفقودة من آخر 7 أيام. يبقى الملف التالف بجانب الملف الجديد.
people-damaged-add = تبقى محادثة جهة الاتصال المفقودة مخفية حتى تضيفها من جديد.
people-damaged-go = إصلاح ومتابعة
people-damaged-busy = جارٍ الإصلاح…

people-broken-title = تعذّر فتح torTalk
people-broken-port = استخدام منفذ تلقائي
people-broken-again = إعادة المحاولة
people-broken-copy = نسخ تفاصيل الخطأ
people-broken-folder = فتح مجلد الملف الشخصي

people-add-title = إضافة جهة اتصال
people-add-mine = دعوتك
people-add-theirs = إدخال دعوة
people-add-mine-text = من يمسح هذا الرمز يمكنه أن يرسل إليك طلب إضافة.
people-add-mine-near = من يمسح هذا الرمز يمكنه أن يرسل إليك طلب إضافة ما دمتما على الشبكة نفسها.
people-add-mine-hidden = لا يمكن لأحد استخدام هذه الدعوة الآن: ليس لديك مرحّل يعمل، والغرباء القريبون لا يرونك.
people-add-mine-forbidden = لا يمكن لأحد استخدام هذه الدعوة الآن: وضع الأمان لا يسمح بالاتصال بمرحّلك، والغرباء القريبون لا يرونك.
people-add-mine-plain = مرحّلك غير مشفّر. على من هم في شبكات أخرى إضافته بأنفسهم للوصول إليك.
people-add-mine-down = مرحّلك لا يعمل الآن، لذا تصل الطلبات من الشبكات الأخرى لاحقًا أو لا تصل.
people-add-theirs-text = الصق الدعوة التي وصلتك أو امسحها بالكاميرا.
people-code-name = دعوتك على شكل رمز QR
people-code-wait = جارٍ التحميل…
people-code-larger = تكبير رمز QR
people-code-copy = نسخ الدعوة
people-code-copied = نُسخت
people-code-copy-picture = نسخ الصورة
people-code-save = حفظ الصورة
people-code-print = طباعة
people-add-invite = الدعوة التي وصلتك
people-add-offered = استخدام الدعوة التي فتحتها للتو
people-add-camera = مسح رمز QR
people-add-camera-stop = إيقاف الكاميرا
people-add-camera-wait = جارٍ تشغيل الكاميرا…
people-add-camera-name = معاينة الكاميرا
people-add-camera-text = ضع رمز QR الخاص بالشخص الآخر أمام الكاميرا.
people-add-picture = فتح صورة
people-add-clipboard = لصق صورة
people-add-reading = جارٍ قراءة الصورة…
people-add-nothing = لا توجد دعوة في هذه الصورة. التقط صورة يظهر فيها رمز QR كله واضحًا مع إطاره الأبيض.
people-add-drop-hint = يمكنك أيضًا سحب صورة إلى هذه النافذة.
people-add-found = هذه دعوة torTalk.
people-add-found-local = هذه دعوة torTalk. لا تذكر أي مرحّل، لذا لن يصل طلبك إلا عندما تكونان على الشبكة نفسها.
people-add-found-near = هذه دعوة قصيرة: لا تعمل إلا وصاحبها قريب.
people-add-found-mine = هذه دعوتك أنت. أرسلها إلى الآخرين، والصق هنا ما يرسلونه إليك.
people-add-found-friend = هذه دعوة { $name }، وهو من جهات اتصالك بالفعل.
people-add-found-blocked = صاحب هذه الدعوة محظور عندك. إذا أضفته فستصلك رسائله من جديد.
people-add-name = الاسم المستعار
people-add-name-hint = الاسم المستعار (اختياري)
people-add-words = الرسالة
people-add-words-hint = الرسالة (اختياري)
people-add-words-long = هذه الرسالة أطول من أن تُرفق بطلب إضافة. أرسل الباقي بعد القبول.
people-add-learn = سيعرف اسمك وكيف يصل إليك.
people-add-relay = ليس لديك مرحّل، لذا سيحاول torTalk استلام الرسائل عبر المرحّل المذكور في هذه الدعوة. من دون Tor سيرى عنوان IP الخاص بك.
people-add-relay-onion = لا يمكن الوصول إلى مرحّل هذه الدعوة إلا عبر Tor، فشغّل الأمان. إن لم يكن لديك مرحّل فقد يستخدمه torTalk لك.
people-add-relay-adopted = أُضيف مرحّل الدعوة إلى مرحّلاتك. يمكنك في الإعدادات معرفة ما إذا كان يعمل، وإزالته.
people-add-go = إلقاء التحية
people-add-open = مراسلة { $name }
people-near-text = القريبون منك لا يحتاجون إلى دعوة. تجدهم في القائمة.
people-dropped-invite = عُثر على دعوة
people-dropped-friend = { $name }، من جهات اتصالك بالفعل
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
people-invite-made-wrongly = هذه الدعوة غير صالحة. اطلب دعوة جديدة.

people-request-head = طلب إضافة
people-request-title = يريد «{ $name }» إضافتك إلى جهات اتصاله
people-request-title-nameless = يريد شخص بلا اسم إضافتك إلى جهات اتصاله
people-digits = يبدأ معرّفه في torTalk بـ { $digits }
people-request-wordless = لا توجد رسالة مرفقة.
people-request-accept = قبول
people-request-ignore = تجاهل
people-request-block = حظر
people-request-learn = لن يعرف أنك رأيت هذا إلا إذا قبلت. عندها يعرف كيف يصل إليك، ويمكنكما أن تتراسلا.
people-request-gone = لم يعد الطلب قائمًا
people-request-gone-text = تم الرد عليه أو انتهت صلاحيته.
people-request-blocked = محظور
people-request-blocked-text = لا يصلك شيء مما يكتبه، ولا يمكنه أن يطلب مرة أخرى.
people-request-unblock = إلغاء الحظر

people-namesake = قد لا يكون هذا { $name } الذي في جهات اتصالك
people-namesake-text = يستطيع أي شخص أن يحمل هذا الاسم. هل يقول إنه { $name } وإن لديه جهازًا جديدًا؟ إذن اتصل بـ { $name } أو اذهب إليه واسأله قبل أن تقبل.
people-namesake-verified = سبق أن تحققت من رقم الأمان مع { $name }، وهذا مفتاح آخر. إن قال إنه { $name } من جهاز جديد، فاسأل { $name } هاتفيًا أو شخصيًا قبل أن تقبل.
people-namesake-revoked = أُبلغ عن سرقة مفتاح { $name }
people-namesake-revoked-text = قد يكون هذا الطلب من مفتاحه الجديد أو من السارق. اسأل { $name } هاتفيًا أو شخصيًا قبل أن تقبل. يبدأ القبول محادثة جديدة.

people-hello-title = «{ $name }» بالقرب منك
people-hello-title-nameless = شخص بلا اسم بالقرب منك
people-hello-wants = «{ $name }» بالقرب منك وقد أضافك
people-hello-wants-nameless = شخص بلا اسم بالقرب منك وقد أضافك
people-hello-learn = سيعرف اسمك وكيف يصل إليك، ثم يقرر هل يقبل.
people-hello-accept-learn = سيعرف كيف يصل إليك، ويمكنكما أن تتراسلا.
people-hello-gone = لم يعد بالقرب منك
people-hello-gone-text = عندما يعود تجده في القائمة.

people-verify-title = التحقق من رقم الأمان مع { $name }
people-verify-text = اجلسا معًا أو تحدّثا بالهاتف، وليقرأ كل منكما هذه الأرقام للآخر. يجب أن تريا الأرقام نفسها.
people-verify-wait = جارٍ التحميل…
people-verify-same = متطابقة
people-verify-differ = غير متطابقة
people-verify-why = إن كانت مختلفة، فهذا ليس { $name }، أو أن لدى { $name } شخصًا آخر بدلًا منك.
people-verify-done = سبق أن تحققت من رقم الأمان هذا.
people-differ-title = تحققا من الأرقام مرة أخرى
people-differ-text = الأرجح أنها مجرد زلة لسان.
people-differ-then = هل ما زالت مختلفة؟ إذن لدى أحدكما دعوة شخص آخر. لا تكتب شيئًا لا يصح أن يعرفه إلا { $name }.
people-differ-do = احظر جهة الاتصال هذه. ثم ليُضف كل منكما الآخر من جديد، من شاشته مباشرةً.
people-differ-again = المقارنة مجددًا
people-differ-block = حظر جهة الاتصال هذه

people-rename-title = إعادة تسمية { $name }
people-rename-text = لا يرى هذا الاسم أحد غيرك.
people-rename-field = الاسم
people-rename-go = إعادة التسمية
people-rename-empty = اكتب اسمًا.
people-rename-twice = توجد جهة اتصال أخرى بهذا الاسم.

people-remove-title = هل تريد إزالة { $name }؟
people-remove-talk = لن يمكنكما أن تتراسلا إلا إذا أضفت { $name } من جديد. ويمكنه أن يطلب منك ذلك.
people-remove-unblocks = يؤدي هذا أيضًا إلى إلغاء حظر { $name }. للإبقاء على الحظر، ألغِ العملية.
people-remove-waiting = تُلغى الرسائل التي لم تُسلَّم. يشمل ذلك الحذف لدى الجميع. وقد تصل الرسالة التي لدى مرحّل أو جهة اتصال بالفعل.
people-remove-told = قد يُظهر له torTalk أنك أزلته. وما يعرفه للوصول إليك لن يعمل بعد الآن.
people-remove-kept = تبقى رسائلكما على الجهازين. إذا أضفت { $name } من جديد فستجدها هنا. لا يعود للظهور هنا إن غيّر مفتاحه في الأثناء.
people-remove-revoked = تغادر المحادثة القائمة نهائيًا، لأن المفتاح المُبطَل لا يمكن إضافته مجددًا. تبقى رسائلها على هذا الحاسوب. لمواصلة قراءتها، أرشف المحادثة بدلًا من ذلك.
people-remove-draft = ستُحذف مسودتك غير المرسلة.
people-remove-go = إزالة { $name }

people-block-title = هل تريد حظر { $name }؟
people-block-in = لن يصلك شيء مما يكتبه { $name }، ولن يمكنك أن تكتب إلى { $name }.
people-block-told = لن يُخبَر بذلك، لكنه قد يلاحظ أن رسائله لا تصل.
people-block-sent = لا تُسترجع الرسائل التي أُرسلت، وقد تصل إلى { $name }. وقد يظل يحمل رسائلك المشفّرة إلى آخرين، لكنه لا يستطيع قراءتها.
people-block-waiting = تنتظر رسائلك وعمليات الحذف لدى الجميع التي لم تُسلَّم حتى تلغي الحظر.
people-block-kept = تبقى رسائلك. يمكنك إلغاء حظر { $name } متى شئت، وقد يصلك حينها ما كتبه في أثناء الحظر.
people-block-go = حظر { $name }

people-sheet-title = ورقة الاستعادة
people-sheet-text = اطبعها أو احفظها أو دوّنها، وأبقِها بعيدًا عن هذا الحاسوب. من يملكها يستطيع الاستيلاء على هويتك. لن تُعرض مرة أخرى.
people-sheet-pending = لن يتغير شيء حتى تؤكد.
people-sheet-confirm = حفظتها بأمان

contact-title = تفاصيل جهة الاتصال
contact-open-chat = فتح المحادثة
contact-safety-number = رقم الأمان
contact-verified = تم التحقق
contact-unverified = لم يتم التحقق
contact-mute = كتم الإشعارات
contact-no-relay = لا مرحّل
contact-copy-relay = نسخ عنوان المرحّل
contact-no-relay-means = تصل الرسائل مباشرة أو عبر جهة اتصال مشتركة.
contact-relay-untried = لم يُجرَّب بعد
contact-relay-reached = أمكن الوصول إليه في آخر محاولة
contact-relay-private = إنه على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة إن كنت عليها، أو اطلب من جهة اتصالك إضافة مرحّل على الإنترنت.
contact-relay-other-key = مفتاحه ليس المفتاح الذي أعطتك إياه جهة اتصالك. إذا أُعيد إعداد المرحّل، فعليها إزالته وإضافته من جديد.
contact-added = أُضيف: { $date }

people-migrating = جارٍ تحديث سجل محادثاتك
people-migrating-text = يحدث هذا مرة واحدة بعد التحديث. لن يضيع شيء إذا انقطع.
