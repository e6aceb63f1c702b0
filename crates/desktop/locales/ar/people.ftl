# model-translated

people-start-welcome = مرحبًا بك في torTalk
people-start-what = تطبيق مراسلة خاص بتشفير تام بين الطرفين، للقريبين والبعيدين.
people-start-text = بلا حساب ولا رقم هاتف ولا حاجة إلى إنترنت.
people-name-unseen = في هذا الاسم حرف لا يُرى. اكتب الاسم من جديد.

people-choose-title = اختر ملفًا شخصيًا
people-choose-text = على هذا الحاسوب أكثر من ملف شخصي.

people-lock-text = تفتح رسائلك على هذا الحاسوب.
people-lock-profile = الملف الشخصي: { $name }
people-lock-elsewhere = هذا الملف الشخصي مفتوح في برنامج آخر، لذا يمكن قراءة رسائلك دون كلمة السر إلى أن يتوقف.
people-lock-node-stopped = توقف البرنامج الذي كان يشغّل هذا الملف الشخصي، لذا يحتاج torTalk إلى كلمة السر للمتابعة.
people-lock-show = إظهار كلمة السر
people-lock-hide = إخفاء كلمة السر
people-lock-forgot = نسيت كلمة السر
people-locking = جارٍ القفل…

people-damaged-title = قاعدة البيانات تالفة
people-damaged-text = ملف جهات اتصالك ورسائلك مفقود أو تتعذّر قراءة جزء منه. إن كنت نقلته فأعده وحاول مجددًا. مفتاح هويتك سليم.
people-damaged-contacts = جهات الاتصال: يمكن استرداد { $saved } وفُقد { $lost }
people-damaged-messages = الرسائل: يمكن استرداد { $saved } وفُقد { $lost }
people-damaged-unknown = عدد غير معروف
people-damaged-after = قد تُفقد أيضًا المرفقات وطلبات الاتصال وإعدادات المحادثات مثل المؤقتات. بعد الإصلاح يطلب torTalk من جهات الاتصال المستعادة إعادة إرسال الرسائل المفقودة من آخر 7 أيام، عدا الأقدم من رسالة محذوفة. يبقى الملف التالف بجانب الملف الجديد.
people-damaged-add = تبقى محادثة جهة الاتصال المفقودة مخفية حتى تضيفها من جديد. وينسى torTalk أيضًا ما إذا كانت محظورة أو كان مفتاحها مُبطَلًا.
people-damaged-go = إصلاح ومتابعة
people-damaged-busy = جارٍ الإصلاح…
people-repaired = تم إصلاح قاعدة بياناتك.
people-repaired-aside = حذف رسالة لا يزيلها من النسخة التالفة. بعد التأكد من عدم فقدان شيء، احذف من مجلد الملف الشخصي الملفات التي يحتوي اسمها على «.damaged».

people-broken-port = استخدام منفذ تلقائي
people-broken-copy = نسخ تفاصيل الخطأ
people-broken-folder = فتح مجلد الملف الشخصي

people-add-share = شارك دعوتك
people-add-enter = أدخل دعوتهم
people-add-paste = الصق دعوة أو رابط مجموعة
people-add-ask = إضافة هذا الشخص؟
people-add-ask-named = إضافة { $name }؟
people-add-unusable = لا يمكنك استخدام هذه الدعوة
people-add-name-offer = إعطاء لقب
people-add-turn-round = مشاركة دعوتك بدلًا من ذلك
people-invite-copied = نُسخت دعوتك.
people-code-more = طرق أخرى للمشاركة
people-code-copy-plain = نسخ دون رابط الويب
people-code-replace = استبدال الدعوة…
people-code-larger = تكبير رمز QR
people-code-copy-picture = نسخ الصورة
people-code-as-picture = نسخ كصورة
people-code-save = حفظ الصورة…
people-code-print = طباعة
people-code-on-paper = طباعة…
people-add-offered = استخدام الدعوة التي فتحتها للتو
people-add-camera-wait = جارٍ تشغيل الكاميرا…
people-add-clipboard = لصق صورة
people-add-drop-hint = أو أفلت هنا صورة لرمز QR الخاص بها.
people-add-found-local = لا تذكر هذه الدعوة أي مرحّل، لذا لا يصل طلبك إلا على الشبكة نفسها أو عبر من يحملون الرسائل أو بذاكرة USB.
people-add-found-near = هذه دعوة قصيرة: لا تعمل إلا وصاحبها قريب.
people-add-name = الاسم المستعار
people-add-words = الرسالة
people-add-words-long = هذه الرسالة أطول من أن تُرفق بطلب إضافة. أرسل الباقي بعد القبول.
people-add-relay = ليس لديك مرحّل، لذا سيحاول torTalk استلام الرسائل عبر المرحّل المذكور في هذه الدعوة. عند إيقاف الأمان سيرى عنوان IP الخاص بك. ستستخدمه كل جهات اتصالك.
people-add-relay-onion = لا يمكن الوصول إلى مرحّل هذه الدعوة إلا عبر Tor. إن لم يكن لديك مرحّل فقد يستخدمه torTalk لك.
people-near-text = بالقرب منك، لا حاجة إلى دعوة
people-dropped-friend = { $name }، من جهات اتصالك بالفعل
people-dropped-mine = دعوتك أنت
people-dropped-blocked = شخص حظرته
people-dropped-nothing = لا توجد دعوة
people-drop = أفلت صورة رمز QR هنا

people-invite-cut = آخر هذه الدعوة ناقص. انسخها كاملةً مرة أخرى.
people-invite-behind = بعد آخر هذه الدعوة شيء زائد. انسخ الدعوة وحدها.
people-invite-several = في هذا النص دعوتان مختلفتان. انسخ التي تريدها وحدها.
people-invite-newer = هذه الدعوة من إصدار أحدث من torTalk. حدّث إصدارك لتستخدمها.

people-request-wordless = لا توجد رسالة مرفقة.
people-request-gone-text = تم الرد عليه أو انتهت صلاحيته.
people-request-blocked-text = لا يصلك شيء مما يكتبه، ولا يمكنه أن يطلب مرة أخرى.
people-request-unblock = إلغاء الحظر

people-hello-wants = «{ $name }» بالقرب منك وقد أضافك
people-hello-wants-nameless = شخص بلا اسم بالقرب منك وقد أضافك
people-hello-accept-learn = سيعرف كيف يصل إليك، ويمكنكما أن تتراسلا.
people-hello-gone = لم يعد بالقرب منك
people-hello-gone-text = عندما يعود تجده في القائمة.
people-hello-hidden = لم يعد يظهر

people-verify-wait = جارٍ التحميل…
people-verify-why = إن كانت مختلفة، فهذا ليس { $name }، أو أن لدى { $name } شخصًا آخر بدلًا منك.
people-differ-again = المقارنة مجددًا

people-rename-empty = اكتب اسمًا.
people-rename-twice = توجد جهة اتصال أخرى بهذا الاسم.

people-remove-unblocks = يؤدي هذا أيضًا إلى إلغاء حظر { $name }. للإبقاء على الحظر، ألغِ العملية.
people-remove-told = قد يُظهر له torTalk أنك أزلته.
people-remove-forgets = لا يُحتفظ بالاسم الذي أعطيته له ولا بالتحقق منه.
people-remove-revoked = تغادر المحادثة القائمة نهائيًا، لأن المفتاح المُبطَل لا يمكن إضافته مجددًا. تبقى رسائلها على هذا الحاسوب. لمواصلة قراءتها، أرشف المحادثة بدلًا من ذلك.
people-remove-draft = ستُحذف مسودتك غير المرسلة.

people-block-sent = لا تُسترجع الرسائل التي أُرسلت، وقد تصل إلى { $name }. وقد يظل يحمل رسائلك المشفّرة إلى آخرين، لكنه لا يستطيع قراءتها.
people-block-waiting = تنتظر رسائلك التي لم تُسلَّم حتى تلغي الحظر. يستمر إرسال الحذف لدى الجميع، لذا قد تظهر متصلًا.
people-block-stranger = هل تريد حظر هذا الشخص؟
people-block-request = يُحذف طلبه، وإلغاء الحظر لا يعيده.

people-sheet-text = اطبعها أو احفظها أو دوّنها، وأبقِها بعيدًا عن هذا الحاسوب. من يملكها يستطيع الاستيلاء على هويتك. لن تُعرض مرة أخرى.

contact-mute = كتم الإشعارات
contact-no-relay = لا مرحّل
contact-copy-relay = نسخ عنوان المرحّل
contact-no-relay-means = تصل الرسائل أثناء اتصال أحدكما بالآخر أو عبر جهة اتصال مشتركة.
contact-relay-untried = لم يُجرَّب بعد
contact-relay-reached = أمكن الوصول إليه في آخر محاولة
contact-added = أُضيف: { $date }

people-migrating = جارٍ تحديث سجل محادثاتك
people-migrating-text = يحدث هذا مرة واحدة بعد التحديث. لن يضيع شيء إذا انقطع.

people-position = ضبط موضع الصورة
people-position-hint = اسحبها أو استخدم مفاتيح الأسهم.
people-position-go = استخدام الصورة
