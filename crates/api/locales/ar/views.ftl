# Model-translated from ../en/views.ftl.

view-notes = لا تُرسل عبر الشبكة أبدًا
view-connected = متصل
view-direct = متصل · اتصال مباشر
view-direct-pending = بانتظار الاتصال المباشر · تذهب الرسائل إلى مرحّله
view-direct-failed = فشل الاتصال المباشر · تذهب الرسائل إلى مرحّله
view-relay-untried = سيجرّب torTalk مرحّله
view-waits-for-contact = غير متصل · الرسائل تنتظره أو تنتظر جهة اتصال مشتركة
view-not-connected = غير متصل
view-waits-for-tor = غير متصل · تنتظر الرسائل حتى يتصل Tor
view-no-tor-no-network = غير متصل · لا اتصال بـ Tor ولا شبكة موثوقة
view-invisible = إعداد الظهور لديك «لا أحد» · لا تصل الرسائل إلى القريبين منك
view-unreachable = يتعذّر الوصول
view-request-pending = طلب الإضافة قيد الانتظار
view-request-ended = لم يقبلك
view-not-their-contact = لست ضمن جهات اتصاله
view-blocked = محظور · لا يصل منه شيء
view-revoked = أُبطل المفتاح · لا يمكنكما التراسل
view-resent = { $count ->
    [zero] طلب { $name } من جديد رسائل كانت قد وصلت. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
    [one] طلب { $name } من جديد رسالة كانت قد وصلت. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
    [two] طلب { $name } من جديد رسالتين كانتا قد وصلتا. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
    [few] طلب { $name } من جديد { $count } رسائل كانت قد وصلت. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
    [many] طلب { $name } من جديد { $count } رسالة كانت قد وصلت. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
   *[other] طلب { $name } من جديد { $count } رسالة كانت قد وصلت. هذا طبيعي إذا غيّر أحدكما مفتاحه أو جهازه أو استعاد نسخة احتياطية أو أصلح قاعدة بياناته. وإلا فاسأل { $name } شخصيًا: قد يكون المفتاح عند شخص آخر.
}
view-name-taken = في قائمتك { $wanted } من قبل، لذلك الاسم هنا { $name }
view-throttled = يكتب { $name } كثيرًا حتى إن الباقي ينتظر، وإلا امتلأ هذا القرص. الحظر ينهي ذلك.
view-key-revoked = أبطل { $name } مفتاحه. من ما زال يستخدمه شخص آخر.
view-namesake = قد لا يكون هذا { $name } الذي في جهات اتصالك
view-namesake-advice = يستطيع أي شخص أن يحمل هذا الاسم. هل يقول إنه { $name } وإن لديه جهازًا جديدًا؟ إذن اتصل بـ { $name } أو اذهب إليه واسأله قبل أن تقبل.
view-namesake-verified = سبق أن تحققت من رقم الأمان مع { $name }، وهذا مفتاح آخر. إن قال إنه { $name } من جهاز جديد، فاسأل { $name } هاتفيًا أو شخصيًا قبل أن تقبل.
view-namesake-revoked = أُبلغ عن سرقة مفتاح { $name }
view-namesake-revoked-advice = قد يكون هذا الطلب من مفتاحه الجديد أو من السارق. اسأل { $name } هاتفيًا أو شخصيًا قبل أن تقبل. يبدأ القبول محادثة جديدة.
view-awaits-new-key = غيّر { $name } مفتاحه. تنتظر الرسائل الجديدة حتى يمكن الوصول إلى جهازه. إن كان قد اتصل بالشبكة فتبادلا دعوات جديدة.
view-relay-plain = مرحّل { $name } ({ $address }) غير مشفّر، لذا لا يُستخدم. تصل الرسائل أثناء اتصال أحدكما بالآخر أو عبر جهة اتصال فقط.
view-relay-plain-advice = اطلب من { $name } استخدام مرحّل https:// أو onion.
view-relay-private = إنه على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة إن كنت عليها، أو اطلب من جهة اتصالك إضافة مرحّل على الإنترنت.
view-relay-other-key = مفتاحه ليس المفتاح الذي أعطتك إياه جهة اتصالك. إذا أُعيد إعداد المرحّل، فعليها إزالته وإضافته من جديد. ثم تبادلا دعوات جديدة.
view-no-shared-route = ليس لجهة الاتصال هذه مرحّل، ولا يستطيع هذا التطبيق استخدام الشبكة المحلية. اطلب دعوة فيها مرحّل، أو أرسل دعوتك.
view-no-tor-here = تنتظر الرسائل حتى يقترب هذا الشخص أو جهة اتصال مشتركة. ومن بعيد، يحتاج كلاكما إلى مرحّل.
view-no-request = لا يُرسَل أي طلب اتصال إلى { $name }. قد يكون لديه طلب أُرسل سابقًا، ويمكنه قبوله.
view-no-mailbox = طلبك قيد الانتظار لأن أي مرحّل لم يقبلك، ولن يصل رد { $name }.
view-own-relay-needed = تحتاج أيضًا إلى مرحّل خاص بك يعمل لتلقي الرد.
view-relay-unusable = يتعذّر استخدام مرحّل { $name } ({ $address }).
view-contact-key-disowned = أُبلغ عن سرقة مفتاح { $name }، ولم يثبت له مفتاح جديد.
view-contact-key-disowned-advice = اسأله شخصيًا أو عبر الهاتف قبل أن تقبل طلبًا باسمه.
view-contact-unproved = يدّعي شخص دون دليل أنه { $name } بمفتاح جديد.
view-contact-unproved-advice = اسأله شخصيًا أو عبر الهاتف، واحذف جهة الاتصال القديمة إن صحّ ذلك.
view-contact-not-accepted = { $name } متصل، لكنك لست ضمن جهات اتصاله.
view-contact-not-accepted-advice = اطلب منه أن يضيفك من جديد.
view-route-invite-expired = انتهت دعوة { $name }.
view-route-invite-expired-advice = اطلب دعوة جديدة.
view-route-invite-silent = لم تستلم دعوة { $name } طلبك بعد.
view-route-invite-silent-advice = يجب أن تكونا متصلين في الوقت نفسه. إن أُغلقت فاطلب دعوة جديدة.
view-route-offline = لا يوجد اتصال مع { $name } عبر Tor.
view-route-offline-advice = من دون مرحّل يجب أن تكونا متصلين في الوقت نفسه وأن تستخدما Tor.
view-route-no-address = { $name } ليس قريبًا وليس لديه مرحّل صالح أو عنوان onion.
view-route-no-address-advice = اطلب دعوة جديدة مع Tor أو مرحّل.
view-contact-no-onion = يتعذّر الوصول إلى { $name } عبر Tor: ليس لديك عنوان onion الخاص به، وليس لديه مرحّل صالح.
view-contact-unconfirmed = لم يؤكد { $name } مفتاحك الجديد بعد، وقد يظل يكتب إلى القديم.
view-contact-no-key = لا يُعرف مفتاح صالح لـ { $name }، لذا تنتظر الرسائل.
view-contact-unanswered = لم يرد { $name } منذ أكثر من يوم.
view-route-local-invite = دعوة { $name } تعمل فقط على الشبكة نفسها أو عبر من يمرّرون الرسائل أو بذاكرة USB.
view-route-needs-tor = الوصول إلى { $name } عن بعد يحتاج إلى Tor.
view-route-no-relay = { $name } ليس قريبًا وليس لديه مرحّل، فتنتظره الرسائل أو تنتظر جهة اتصال مشتركة.
view-route-tor-not-ready = التحدث مع { $name } عن بعد يحتاج إلى Tor، وهو غير متصل.
view-route-no-way-back = لا تصلك ردود { $name } عن بعد لأنه ليس لديك مرحّل.
view-group-relay-only = لا تصلك ردود { $name } عن بعد: المرحّل { $address } يخدم مجموعتكما فقط.
view-keep-relay-means = إذا صار مرحّلك فسيحفظ رسائل كل جهات اتصالك ويمكنه رؤية عناوين IP الخاصة بهم. ويبقى حتى تزيله.
view-route-invisible = ليس لدى { $name } مرحّل، وأنت لا تجري اتصالات ما دمت غير ظاهر لأحد.
view-through-relay = يمكن الوصول إليه عبر مرحّل
view-away = غير متصل · الرسائل بانتظار { $name }
view-through-page = يمكن الوصول إليه عندما يفتح torTalk
view-request-sent = أُرسل الطلب
view-delivery-unsent = بانتظار الإرسال
view-delivery-no-internet = بانتظار الإنترنت
view-cause-internet = لا يوجد إنترنت. ستُرسل الرسائل لاحقًا.
view-no-connection = لا يوجد اتصال. ستُرسل الرسائل لاحقًا.
view-no-connection-advice = تحقق من Wi-Fi أو بيانات الجوال. لا تُرسل الرسائل إلا وهذه الصفحة مفتوحة.
view-cause-relay = مرحّل { $name } لا يستجيب.
view-cause-absent = { $name } ليس قريبًا.
view-clock-behind = ساعتك متأخرة بمقدار { $time }.
view-clock-ahead = ساعتك متقدمة بمقدار { $time }.
view-clock-wrong = ساعتك غير مضبوطة.
view-clock-blocks-behind = يتعذّر الاتصال: ساعتك متأخرة بمقدار { $time }.
view-clock-blocks-ahead = يتعذّر الاتصال: ساعتك متقدمة بمقدار { $time }.
view-clock-blocks-wrong = يتعذّر الاتصال: ساعتك غير مضبوطة.
view-clock-advice = فعّل ضبط التاريخ والوقت تلقائيًا في إعدادات هذا الجهاز.
view-file-keep-open = جارٍ إرسال ملف. أبقِ هذه الصفحة مفتوحة.
view-page-no-address-advice = اطلب من { $name } دعوة فيها مرحّل.
view-page-exposure = يعرف الأعضاء اسمك ومرحّلاتك. ويعرف العضو الذي يشغّل مرحّلًا عنوان IP الخاص بك أيضًا.
view-waiting-title = بانتظار قبول { $name }
view-waiting-unsent = يرسل torTalk طلبك حالما يستطيع.
view-waiting-keep-open = جارٍ إرسال طلبك. أبقِ هذه الصفحة مفتوحة.
view-waiting-on-device = طلبك على جهاز { $name }.
view-waiting-at-relay = طلبك عند المرحّل.
view-waiting-can-close = طلبك عند المرحّل. يمكنك إغلاق هذه الصفحة.
view-waiting-more = طلبك عند المرحّل. تتبعه رسائلك الأخرى بعد قبول { $name }، عندما تكون هذه الصفحة مفتوحة.
view-stranger = ليس جهة اتصال
view-key-changed = لدى { $name } مفتاح جديد، مؤكَّد برمز الاسترداد.
view-claimed = يدّعي شخص آخر أيضًا أنه { $name } مستخدمًا رمز الاسترداد. قارنا رقم الأمان شخصيًا أو بالهاتف.
view-route-relay-full = لا مكان لرسالتك في مرحّل { $name }.
view-keeps-trying = يواصل torTalk المحاولة.
view-if-online = إذا كان قد اتصل، فتبادلا دعوتين جديدتين.
view-check-clock = تحقق أولًا من ساعة هذا الجهاز.
view-older-node = يشغّل إصدار أقدم من torTalk هذا الملف. أعد تشغيله بهذا الإصدار لرؤية كل التحذيرات.
view-action-try-again = أعد المحاولة
view-action-network-settings = إعدادات الشبكة
view-action-set-clock = اضبط التاريخ والوقت
view-action-how-to-fix = طريقة الإصلاح
view-action-verify = تحقق
view-action-invites = تبادل الدعوات
view-action-show-tor = حالة Tor
view-action-add-relay = إضافة مرحّل
view-action-keep-relay = استخدامه للرسائل الخاصة…
view-action-show-relays = حالة المرحّل
view-action-visibility = تغيير الظهور
view-action-use-tor = الاتصال عبر Tor
view-action-block = حظر…
view-delivery-some = تم التسليم إلى { $count } من { $total }
view-failed = تعذّر تحميل التحذيرات الخاصة بهذا الشخص.
view-file-no-room = لا توجد مساحة لملفك على مرحّل { $name }.
view-file-no-room-advice = تنزيل الملفات السابقة أو إلغاؤها يوفّر مساحة.
view-file-no-room-here = لم تتوفر على مرحّلك مساحة لملف من { $name }.
view-delivery-waiting = بانتظار { $name }
view-delivery-with = مع { $name }
view-delivery-with-others = { $count ->
    [zero] مع { $name }
    [one] مع { $name } وشخص آخر
    [two] مع { $name } وشخصين آخرين
    [few] مع { $name } و{ $count } آخرين
    [many] مع { $name } و{ $count } آخرين
   *[other] مع { $name } و{ $count } آخرين
}
view-delivery-with-people = { $count ->
    [zero] ليست مع أحد
    [one] مع شخص قد يوصلها
    [two] مع شخصين قد يوصلانها
    [few] مع { $count } أشخاص قد يوصلونها
    [many] مع { $count } شخصًا قد يوصلونها
   *[other] مع { $count } شخص قد يوصلونها
}
view-delivery-at-relay = عند المرحّل
view-delivery-on-device = على جهاز { $name }
view-delivery-read = قرأها { $name }
view-delivery-no-word = لا خبر من { $name }
view-delivery-stopped = أُوقفت
view-delivery-reached = استلمها جهاز { $name }
view-newer-version = تحتاج هذه الرسالة إلى إصدار أحدث من torTalk
view-relay-adopted = يحاول torTalk استخدام مرحّل الدعوة لرسائلك أيضًا. ستستخدمه كل جهات اتصالك. يمكنك في الإعدادات معرفة ما إذا كان يعمل أو يحتاج إلى موافقتك، وإزالته.
view-needs-update = يحتاج { $name } إلى إصدار أحدث من torTalk للتفاعلات والتعديل والحذف لدى الجميع والرسائل المؤقتة.
view-needs-accept = لا تتوفر التفاعلات والتعديل والحذف لدى الجميع وتغيير المؤقت حتى يقبل { $name } طلبك.
view-needs-contact = غير متاح ما دام هذا الشخص محظورًا أو ليس من جهات الاتصال.
view-deleted = حُذفت هذه الرسالة
view-change-pending = لم يُسلَّم التغيير بعد
view-change-failed = لم يتأكد التغيير؛ توقف الإرسال
view-deletion-pending = لم يُسلَّم الحذف بعد
view-deletion-failed = لم يتأكد الحذف؛ توقف الإرسال
view-delete-timer-pending = لا يمكن حذف تغيير المؤقت إلا بعد تسليمه.
view-timer-set = ضبط { $name } الرسائل المؤقتة على: { $time }
view-timer-unset = أوقف { $name } الرسائل المؤقتة
view-timer-you-set = ضبطت الرسائل المؤقتة على: { $time }
view-timer-you-unset = أوقفت الرسائل المؤقتة
view-file-wait = قيد الانتظار
view-file-received = الملف لدى { $name }
view-file-available = لم يُنزَّل
view-file-paused = متوقف مؤقتًا
view-file-at-relay = رُفع إلى المرحّل
view-file-declined = رفض { $name } الملف
view-file-cancelled = أُلغي
view-file-withdrawn = ألغى { $name } النقل
view-file-gone-theirs = لم يعد هذا الملف لدى { $name }
view-file-gone = نُقل الملف الأصلي أو عُدّل أو حُذف
view-file-displaced = لم يعد في المجلد الذي نزّلته إليه
view-file-removed = أُزيل من torTalk على هذا الجهاز
view-file-unknown = حالة غير معروفة
view-file-receiving = جارٍ التنزيل
view-file-sending = جارٍ الإرسال
view-file-wait-turn = في قائمة الانتظار
view-file-wait-link = بانتظار أن تتصل بـ { $name }
view-file-wait-upload = بانتظار أن يتصل { $name } أو يرفعه
view-file-wait-recipient = بانتظار أن ينزّله { $name }
view-file-wait-peer-paused = أوقفه { $name } مؤقتًا
view-file-wait-peer-disk = قرص { $name } ممتلئ
view-file-wait-old-version = يحتاج { $name } إلى إصدار أحدث من torTalk
view-file-wait-contact = بانتظار أن تصبح أنت و{ $name } جهتي اتصال
view-file-wait-relay-limit = يتجاوز حد المرحّل البالغ { $limit }. بانتظار أن يتصل أحدكما بالآخر
view-file-wait-relay-full = لا توجد مساحة لدى المرحّل حاليًا
view-file-wait-relay = المرحّل غير متاح أو يرفض الملف
view-file-wait-not-offered = لا يتيح { $name } هذا الملف
view-file-wait-bad-data = وصلت بيانات تالفة وتم تجاهلها
view-file-wait-disk-full = قرصك ممتلئ
view-file-wait-disk-write = تتعذر كتابة الملف
view-file-wait-disk-read = تتعذر قراءة الملف

view-group-members = { $count ->
    [zero] لا أعضاء
    [one] عضو واحد
    [two] عضوان
    [few] { $count } أعضاء
    [many] { $count } عضوًا
   *[other] { $count } عضو
}
view-group-invitation = أنت مدعو إلى هذه المجموعة
view-group-out = لست في هذه المجموعة
view-group-exposure = يعرف الأعضاء اسمك ومرحّلاتك. ومن دون الأمان، يعرف العضو الذي يشغّل مرحّلًا عنوان IP الخاص بك أيضًا.
view-group-split = نُقلت ملكية هذه المجموعة مرتين، فقد يرى الأعضاء مجموعات مختلفة. أنشئ مجموعة جديدة.
view-group-needs-update = حدّث torTalk لتكتب في هذه المجموعة
view-group-role-owner = المالك
view-group-role-admin = مشرف
view-group-role-invited = مدعو
view-group-no-route = لا يصل إليه إلا الأعضاء الآخرون
view-group-delivery = على أجهزة { $count } من { $total } من الأعضاء
view-group-no-readers = لا يوجد عضو لتسليمها إليه
view-group-sent-to = في طريقها إلى { $name }
view-group-awaits-key-of = في انتظار مفتاح جديد من { $name }
view-group-created = أنشأ { $by } المجموعة «{ $title }»
view-group-invited = دعا { $by } { $name }
view-group-joined = انضم { $name }
view-group-left = غادر { $name }
view-group-removed = أزال { $by } { $name }
view-group-promoted = أصبح { $name } مشرفًا
view-group-demoted = لم يعد { $name } مشرفًا
view-group-new-owner = أصبح { $name } المالك
view-group-avatar = غيّر { $by } صورة المجموعة
view-group-renamed = غيّر { $by } اسم المجموعة إلى «{ $title }»
view-group-announcements-on = يمكن للمشرفين فقط الكتابة
view-group-announcements-off = يمكن لكل الأعضاء الكتابة
view-group-undone = يلغي هذا تغييرات أُجريت في الوقت نفسه:
view-group-key-retired = فُقد مفتاح { $name } أو سُرق، ولم يعد مستخدمًا
view-group-deleted-by = حذف { $name } هذه الرسالة
view-group-blocked = رسالة من شخص حظرته
view-group-action-accept = الانضمام إلى المجموعة
view-group-action-decline = رفض الدعوة
view-group-action-leave = مغادرة المجموعة
view-group-action-add = دعوة { $name }
view-group-action-remove = إزالة { $name }
view-group-action-promote = جعل { $name } مشرفًا
view-group-action-demote = إعفاء { $name } من الإشراف
view-group-action-handover = جعل { $name } المالك
view-group-new = مجموعة جديدة
view-group-name = اسم المجموعة
view-group-create = إنشاء المجموعة
view-group-details = تفاصيل المجموعة
view-group-add-people = إضافة أشخاص
view-group-refused = هذا غير ممكن في هذه المجموعة.
view-file-shared = الملف لدى أحد الأعضاء ويمكنه تمريره
view-file-wait-holder = بانتظار عضو لديه الملف
view-file-wait-device = بانتظار جهازك الآخر
view-file-wait-member = يمكن للأعضاء تنزيله ما دمت متصلًا
view-group-offered = عُرض على { $count } من { $total } من الأعضاء
view-group-offered-to = عُرض على { $name }
view-group-keep-open = جارٍ الإرسال: أبقِ هذه الصفحة مفتوحة
view-group-slow = مع الأمان، يكون الإرسال إلى هذا العدد من الأعضاء بطيئًا ويستهلك بيانات كثيرة.
view-group-no-mailbox = يرفض مرحّلك صندوقك الخاص بالمجموعات. اطلب من مشغّله مساحة أو رمز دعوة جديدًا.
view-group-too-many-relays = مرحّلات المجموعات الأخرى لا تترك مكانًا لمرحّل هذه المجموعة. أضف مرحّلًا خاصًا بك.
view-group-link = رابط هذه المجموعة
view-group-link-approval = يمكن لمن لديه هذا الرابط أن يطلب منك الانضمام.
view-group-link-open = يُقبل كل من لديه هذا الرابط عندما يصل طلبه إلى جهازك.
view-group-link-life = ينتهي بعد 7 أيام من إنشائه، ويتضمن دعوتك الشخصية.
view-group-link-near = ليس لديك مرحّل، لذا يعمل فقط بالقرب منك وعبر ذاكرة USB ولجهات اتصال الأعضاء.
view-group-link-contacts = ليس لديك مرحّل وأنت مخفي عن الغرباء، لذا يعمل فقط لجهات اتصال الأعضاء.
view-group-action-link = استخدام رابط بموافقة
view-group-action-open-link = استخدام رابط بلا موافقة
view-group-action-revoke-link = إلغاء الرابط وطلباته
view-group-action-approve = قبول { $name }
view-group-action-reject = رفض { $name }
view-group-action-withdraw = إيقاف الطلب
view-group-role-asking = يطلب الانضمام
view-group-role-asking-again = يطلب الانضمام بعد إزالته
view-group-requested = طلب { $name } الانضمام
view-group-requests = هناك طلب انضمام ينتظر في تفاصيل المجموعة.
view-group-join = طلب الانضمام
view-group-join-found = هذا رابط إلى المجموعة «{ $title }».
view-group-join-means = إن لم يكن لديك مرحّل فستستخدم مرحّل الرابط لهذه المجموعة فقط. وإن تعذّر الوصول إلى مشرفه، تتلقى جهات اتصالك المتصلة الطلب لتمريره.
view-group-join-requests = طلبات انضمامك
view-group-join-waiting = لم يُرسل بعد: يلزم اتصال بالمشرف أو مرحّله أو جهة اتصال في المجموعة
view-group-join-with-contacts = سُلّم إلى جهات اتصالك، وستمرّره إن كانت من الأعضاء
view-group-join-sent = أُرسل الطلب. لن تُبلَّغ إن رُفض أو أُلغي الرابط
view-group-join-can-close = أُرسل الطلب. يمكنك إغلاق هذه الصفحة. لن تُبلَّغ إن رُفض أو أُلغي الرابط
view-group-join-ended = لا ردّ خلال 7 أيام. اطلب رابطًا جديدًا
view-group-gap = لم تصلك بعض الرسائل خلال 30 يومًا، وقد تكون مفقودة هنا
view-group-fetched-again = طلب { $name } من جديد رسائل كانت قد وصلت، وسيحصل عليها. إن لم يستعد نسخة احتياطية أو يغيّر جهازه، فقد يكون المفتاح عند شخص آخر
view-group-unknown-change = أجرى { $by } تغييرًا يتطلب إصدارًا أحدث من torTalk
view-group-not-joined = تصل إلى { $name } بعد الانضمام
view-group-daily-limit = بلغت الحد اليومي لهذه المجموعة. يمكنك الكتابة مجددًا خلال يوم.
view-group-reconnecting = أُرسل إلى المشرف، وسيعيد ردّه اتصالك
view-group-join-by-tor = لم يُرسل بعد: يُرسل عبر Tor حين تكون أنت والمشرف متصلَين معًا
view-group-join-means-tor = إن لم يكن المشرف قريبًا يُرسل الطلب عبر Tor وتصبح من جهات اتصاله. وتستلمه جهات اتصالك المتصلة أيضًا لتمريره.
view-group-link-tor = يعمل عبر Tor ما دمت متصلًا، ويمكن لحامليه رؤية ذلك. ومن ينضم بهذه الطريقة يصبح من جهات اتصالك.
view-group-owner-lost = فُقد مفتاح { $name } ولم يبقَ مشرف يعيد إدخاله. أنشئ مجموعة جديدة بالأشخاص أنفسهم.
view-group-nobody-joined = لم ينضم أحد بعد. يستلم المدعوون رسائلك عند انضمامهم.
view-group-blocked-reader = لقد حظرت { $name }، لذا لا يمكن تمريرها إلا عبر أعضاء آخرين
view-group-succeeded = لدى { $name } مفتاح جديد
view-group-undone-removal = إزالة { $name } لاغية. ولا يصله ما كُتب في غيابه
view-group-undone-admission = دعوة { $name } لاغية
view-group-undone-name = عاد اسم المجموعة إلى «{ $title }»
view-group-undone-timer = عادت الرسائل المختفية إلى إعدادها السابق
view-group-held-back = غير مؤكدة: الكتابة الآن للمشرفين فقط
view-group-old-key = أكّدها { $count } من { $total } من الأعضاء. قد لا تكون لدى الآخرين لأن مفتاحك تغيّر: أرسلها مجددًا
view-no-network = هذا الحاسوب بلا شبكة، لذا تنتظر الرسائل إلى { $name }.
view-no-network-hotspot = تكفي أي شبكة Wi-Fi، حتى نقطة اتصال هاتف بلا إنترنت. اتصلا بها كلاكما.
view-no-network-cable = يعمل أيضًا كابل شبكة بين حاسوبين، دون موجّه.
view-no-network-drive = يمكن لذاكرة USB نقل الرسائل والملفات بينكما.
view-carried-by-strangers = قد يوصلها أيضًا غرباء قريبون يمرّرون رسائل الجميع، إن كان الخيار مفعّلًا لدى { $name }.
view-action-carry = تمرير رسائل الجميع
view-action-neighbours = الإرسال عبر الجيران
view-neighbours-waiting = تُعرض الرسائل على الجيران، لعل أحدهم يشارك اتصاله بالإنترنت. لم يصل أي رد بهذه الطريقة بعد.
view-neighbours-answering = تنتقل الرسائل عبر جار يشارك اتصاله بالإنترنت. قد يستغرق ذلك ساعات.
view-action-drive = استخدام ذاكرة USB
view-contact-no-relay = لا يمكن استخدام أي مرحّل لدى { $name }.
view-no-internet = ربما انقطع الإنترنت: يتعذّر الوصول إلى مرحّل { $name } ({ $address }).
view-no-internet-advice = من دون إنترنت، تصل الرسائل عبر شبكة تستخدمانها معًا، أو عبر من يمرّرون رسائل الجميع، أو على ذاكرة USB.
view-relay-gone = إذا كان الإنترنت يعمل ولم يعد المرحّل موجودًا، فاستخدما مرحّلًا آخر وتبادلا دعوتين جديدتين.
view-trust-advice = إذا كان { $name } على هذه الشبكة، فثق بها للتحدث من دون Tor. وإذا كان «الأمان» مفعّلًا لديه، فعليه أن يثق بها أيضًا.
view-action-trust = الوثوق بهذه الشبكة
view-route-relay-busy = مرحّل { $name } ممتلئ أو خارج الخدمة، ولا يقبل الرسائل.
view-route-relay-busy-advice = أخبر مشغّله بأن قرصه قد يكون ممتلئًا، أو اطلب من { $name } إضافة مرحّل آخر.
view-group-no-address = { $name } ليس من جهات اتصالك وليس لديه مرحّل، لذا تنتظر الرسائل حتى يكون قريبًا أو يمرّرها عضو آخر.
view-group-no-key = لا يُعرف مفتاح صالح لـ { $name }، لذا تنتظر الرسائل حتى يكون قريبًا أو يمرّرها عضو آخر.
view-group-awaits-key = تنتظر الرسائل المؤقتة مفتاحًا جديدًا من { $name }. يصل المفتاح عندما يتصل، ويجب بعد ذلك أن يعمل torTalk لديك لإرسالها.
view-group-no-address-advice = تبادل الدعوات مع { $name } لتصل إليه من دون الأعضاء الآخرين. ومن بعيد، استخدم دعوة فيها Tor أو مرحّل.
view-group-also-waiting = ينطبق الأمر نفسه على: { $name }
view-group-join-no-route = لا يذكر رابط { $name } أي مرحّل، لذا ينتظر طلبك حتى يتصل المشرف أو إحدى جهات اتصالك في المجموعة.
view-delivery-on-drive = نُسخت إلى ذاكرة USB
view-delivery-in-pool = معروضة على من يمرّرون رسائل الجميع
view-group-on-drive = نُسخت إلى ذاكرة USB من أجل { $name }
view-group-in-pool = معروضة على من قد يوصلونها إلى { $name }

view-step-wrote = كتبتها أنت
view-step-took = حملها { $name } معه
view-step-somebody = حملها شخص قريب معه
view-step-others = عدد من حملوها أيضًا: { $count }
view-step-relay = أكّد المرحّل استلامها بتوقيعه
view-step-relay-too = أكّد مرحّل آخر استلامها بتوقيعه
view-step-no-room = لا يقبل المرحّل الآن شيئًا آخر إلى { $name }
view-step-stopped = أُوقف الإرسال
view-step-gave-up = لا خبر من { $name } منذ 90 يومًا
view-next-nobody = لم يؤكد أحد استلامها بعد
view-next-key = تنطلق عندما يصل خبر من جهاز { $name }
view-next-accept = تنطلق عندما يقبلك { $name }
view-next-met = بانتظار أن يوصلها { $carrier } إلى { $name }، إن كان كل منهما جهة اتصال للآخر
view-next-met-nobody = بانتظار أن يوصلها أحدهم إلى { $name }، إن كان كل منهما جهة اتصال للآخر
view-next-confirm = لم يؤكد جهاز { $name } استلامها بعد
view-next-relay = بانتظار أن يستلمها { $name } ويؤكد ذلك
view-next-read = لم يُعرف بعد هل قرأها { $name }

view-web-link-copy = نسخ رابط الويب
view-web-link-means = لا يحتاج رابط الويب إلا إلى متصفح. وهو يعتمد على الثقة بمشغّل المرحّل، الذي يمكن لصفحته قراءة الدعوة ومحادثات كل من يفتح الرابط.

view-protection-own-key = مشفّرة بمفتاح خاص بها. بعد وصولها وحذفها لدى الطرفين، لا يستطيع أي من الجهازين فتح نسخة مسجّلة منها.
view-protection-daily-key = لم يرسلها جهازك حتى الآن إلا عبر اتصالات قائمة أو بمفاتيح يومية تمحوها أجهزة الأعضاء بعد ثلاثة أيام.
view-protection-sealing-key = مشفّرة بمفتاح يحتفظ به جهاز المستلم عدة أسابيع، حتى لو حُذفت الرسالة.
view-protection-too-large = أكبر من أن يكون لها مفتاح خاص. مشفّرة بمفتاح يحتفظ به جهاز المستلم عدة أسابيع، حتى لو حُذفت الرسالة.
view-protection-old-program = كان آخر إصدار معروف من torTalk لدى { $name } أقدم من أن يدعم مفتاحًا لكل رسالة. مشفّرة بمفتاح يحتفظ به جهاز المستلم عدة أسابيع، حتى لو حُذفت الرسالة.
view-no-key-chains = يحتفظ آخر إصدار معروف من torTalk لدى { $name } بمفتاح الرسائل المؤقتة عدة أسابيع.
view-awaits-prekey = تنتظر الرسائل المؤقتة حتى يرد جهاز { $name } مرة واحدة، لتحصل كل رسالة على مفتاح خاص بها. ويجب بعد ذلك أن يكون torTalk لديك قيد التشغيل لإرسالها.

view-group-declined = رفض { $name } الدعوة
view-group-joined-by-link = انضم { $name } عبر رابط
view-group-avatar-removed = أزال { $by } صورة المجموعة
view-group-described = غيّر { $by } الوصف
view-group-history-on = فعّل { $by } السجل: من ينضم لاحقًا يستلم الرسائل بدءًا من هنا، لمدة 30 يومًا
view-group-history-off = أوقف { $by } السجل: من ينضم لاحقًا لا يستلم الرسائل السابقة
view-group-purged = حذف { $by } كل رسائل { $name }
view-group-closed-by = أنهى { $by } المجموعة
view-group-continued-by = يواصل { $by } هذه المجموعة في مجموعة جديدة
view-group-fold-joined = { $count ->
    [0] انضم { $name }
    [one] انضم { $name } وشخص آخر
    [two] انضم { $name } وشخصان آخران
    [few] انضم { $name } و{ $count } أشخاص آخرين
    [many] انضم { $name } و{ $count } شخصًا آخر
   *[other] انضم { $name } و{ $count } شخص آخر
}
view-group-fold-invited = { $count ->
    [0] دُعي { $name }
    [one] دُعي { $name } وشخص آخر
    [two] دُعي { $name } وشخصان آخران
    [few] دُعي { $name } و{ $count } أشخاص آخرين
    [many] دُعي { $name } و{ $count } شخصًا آخر
   *[other] دُعي { $name } و{ $count } شخص آخر
}
view-group-fold-show = عرض
view-group-missing = هناك رسائل لم تصل إلى هنا بعد
view-group-you = أنت
view-group-not-contact = ليس جهة اتصالك { $name }
view-group-not-you = ليس أنت
view-group-any-name = يمكن لأي شخص اختيار أي اسم.

view-group-you-created = أنشأتَ المجموعة «{ $title }»
view-group-you-invited = دعوتَ { $name }
view-group-you-removed = أزلتَ { $name }
view-group-you-purged = حذفتَ كل رسائل { $name }
view-group-you-promoted = جعلتَ { $name } مشرفًا
view-group-you-demoted = أعفيتَ { $name } من الإشراف
view-group-you-handed-over = جعلتَ { $name } المالك
view-group-you-renamed = غيّرتَ اسم المجموعة إلى «{ $title }»
view-group-you-changed-avatar = غيّرتَ صورة المجموعة
view-group-you-removed-avatar = أزلتَ صورة المجموعة
view-group-you-described = غيّرتَ الوصف
view-group-you-history-on = فعّلتَ السجل: من ينضم لاحقًا يستلم الرسائل بدءًا من هنا، لمدة 30 يومًا
view-group-you-history-off = أوقفتَ السجل: من ينضم لاحقًا لا يستلم الرسائل السابقة
view-group-you-closed = أنهيتَ المجموعة
view-group-you-continued = أنت تواصل هذه المجموعة في مجموعة جديدة
view-group-you-deleted = حذفتَ هذه الرسالة

view-group-invited-you = دعاك { $by }
view-group-joined-you = انضممتَ
view-group-joined-by-link-you = انضممتَ عبر رابط
view-group-left-you = غادرتَ
view-group-declined-you = رفضتَ الدعوة
view-group-removed-you = أزالك { $by }
view-group-purged-you = حذف { $by } كل رسائلك
view-group-promoted-you = أصبحتَ مشرفًا
view-group-demoted-you = لم تعد مشرفًا
view-group-new-owner-you = أصبحتَ المالك
view-group-succeeded-you = لديك مفتاح جديد
view-group-key-retired-you = لم يعد مفتاحك السابق مستخدمًا
view-group-undone-removal-you = إزالتك لاغية. ولا يصلك ما كُتب في غيابك
view-group-undone-admission-you = دعوتك لاغية

view-group-fact-timer = تختفي رسائل هذه المجموعة بعد قراءتها بمدة: { $time }
view-group-fact-history = من ينضم لاحقًا يستلم رسائل آخر 30 يومًا
view-group-closed = انتهت هذه المجموعة
view-group-continued = تستمر هذه المجموعة في محادثة جديدة.
view-action-open-successor = فتحها
view-group-owner-gone = فُقد مفتاح المالك، لذا لا يمكن تغيير المشرفين. يمكن لمشرف مواصلة المجموعة في مجموعة جديدة.
view-group-storage-full = بلغت هذه المجموعة حد التخزين البالغ { $limit }، لذا لا تُقبل رسائل جديدة. احذف بعض الرسائل أو ارفع الحد في الإعدادات.
view-group-storage-total = بلغت مجموعاتك حد التخزين البالغ { $limit }، لذا لا تُقبل رسائل جديدة. احذف بعض الرسائل أو ارفع الحد في الإعدادات.
view-group-erase-owned = أنت مالك هذه المجموعات، وستبقى بلا مالك: { $title }. انقل ملكيتها أو أنهِها أولًا.
view-group-request-via = { $name } عضو في مجموعتك «{ $title }».
view-group-files-full = بلغت الملفات المنزّلة حد التخزين البالغ { $limit }، لذا تنتظر ملفات من ليسوا من جهات اتصالك حتى تنزّلها.
view-member-request-refused = لا يقبل { $name } طلبات الاتصال عبر المجموعات.
view-member-request-old = استخدم { $name } آخر مرة إصدارًا أقدم من torTalk، لا يستلم طلبك إلا وأنتما على الشبكة نفسها.
view-member-request-no-group = لا تجمعك الآن أي مجموعة مع { $name }، لذا لا يمكن أن يمر طلبك عبر مجموعة.
view-member-request-advice = اطلب دعوته أو أعطه دعوتك.

view-group-pinned-by = ثبّتها { $name }
view-group-pinned-by-you = ثبّتَّها أنت
view-group-pin = تثبيت للجميع
view-group-unpin = إلغاء التثبيت
view-group-pins-full = هناك ثلاث رسائل مثبّتة. ألغِ تثبيت إحداها أولًا
view-group-pins-missing = هناك ثلاث رسائل مثبّتة وليست كلها لديك. اطلب من المشرف الذي ثبّتها إلغاء تثبيت إحداها

view-group-admitted-by = قبِله { $name }
view-group-admitted-by-you = قبِلتَه أنت
view-group-offer-message = مراسلة
view-group-offer-message-hint = يرسل طلب إضافة
view-group-offer-promote = جعله مشرفًا
view-group-offer-demote = إعفاء من الإشراف
view-group-offer-approve = قبول
view-group-offer-reject = رفض
view-group-offer-handover = جعله المالك…
view-group-handover-title = هل تريد جعل { $name } المالك؟
view-group-handover-text = سيختار { $name } المشرفين، وتصبح أنت عضوًا عاديًا. ولا يمكن لأحد غير { $name } إعادة المجموعة إليك.
view-group-handover-button = جعله المالك
view-group-offer-block = حظر…
view-group-block-title = هل تريد حظر { $name }؟
view-group-block-text = تُخفى رسائله الجديدة في كل مجموعاتك، ولن يمكنه مراسلتك. ويظل بإمكانه قراءة ما تكتبه هنا.
view-group-block-button = حظر
view-group-offer-remove = إزالة من المجموعة…
view-group-remove-title = هل تريد إزالة { $name }؟
view-group-remove-text = لن تصله رسائل أخرى، ويحتفظ بما لديه منها. ولا يعيد إدخاله إلا مشرف.
view-group-remove-button = إزالة
view-group-offer-purge = إزالة بسبب الرسائل المزعجة…
view-group-purge-title = هل تريد إزالة { $name } بسبب الرسائل المزعجة؟
view-group-purge-text = تُحذف كل رسائله لدى جميع الأعضاء، ويتوقف الرابط الذي استخدمه عن العمل. لا يمكن التراجع عن ذلك.
view-group-purge-button = إزالة وحذف
view-group-leave-title = هل تريد مغادرة «{ $title }»؟
view-group-leave-text = تحتفظ بالرسائل، ولن تصلك رسائل جديدة. ولا يعيد إدخالك إلا مشرف.
view-group-leave-button = مغادرة
view-group-successor-title = اختر مالكًا جديدًا
view-group-successor-text = تحتاج «{ $title }» إلى مالك قبل أن تتمكن من المغادرة.
view-group-successor-button = نقل الملكية والمغادرة
view-group-offer-close = إنهاء المجموعة…
view-group-close-title = هل تريد إنهاء «{ $title }» للجميع؟
view-group-close-text = لن يتمكن أحد من الكتابة أو الانضمام بعد ذلك. يحتفظ الجميع بالرسائل. لا يمكن التراجع عن ذلك.
view-group-close-button = إنهاء المجموعة
view-group-offer-continue = المواصلة من دون المالك…
view-group-continue-title = هل تريد مواصلة «{ $title }» في مجموعة جديدة؟
view-group-continue-text = تصبح مالك مجموعة جديدة لها الإعدادات نفسها والمشرفون والأعضاء أنفسهم. تبقى الرسائل السابقة في هذه المحادثة، وهي تشير إلى المحادثة الجديدة. ولا يُدعى المالك الحالي إلا بمفتاح جديد.
view-group-continue-button = مواصلة
view-group-delete-member = تُمحى رسائلها لديك فقط. تبقى عضوًا، وتعود المحادثة مع الرسالة التالية.
view-group-delete-invited = تبقى الدعوة قائمة حتى ترفضها.
view-group-delete-ended = تُمحى رسائلها لديك فقط.
view-group-delete-and-leave = مغادرة وحذف

view-group-edit = تعديل
view-group-description = الوصف
view-group-timer = الرسائل المؤقتة
view-group-link-row = رابط المجموعة
view-group-link-until = حتى { $title }
view-group-link-title = رابط { $title }
view-group-link-approve = الموافقة على الأعضاء الجدد
view-group-link-revoke = إلغاء الرابط
view-group-link-copy = نسخ الرابط
view-group-history = السجل للأعضاء الجدد
view-group-history-hint = من ينضم يستلم ما كُتب في آخر 30 يومًا في أثناء تفعيل هذا الخيار، ما عدا الرسائل المؤقتة.
view-group-show-all = عرض الكل
view-group-view-contact = عرض جهة الاتصال
view-group-asks = يطلب { $name } الانضمام
view-group-ask-count = { $count ->
    [zero] لا طلبات انضمام
    [one] طلب انضمام واحد
    [two] طلبا انضمام
    [few] { $count } طلبات انضمام
    [many] { $count } طلبًا للانضمام
   *[other] { $count } طلب انضمام
}
view-group-review = مراجعة
view-group-join-title = هل تريد الانضمام إلى «{ $title }»؟
view-group-new-hint = حتى 200 شخص

view-invite-anywhere = تعمل من قريب ومن بعيد
view-invite-far = تعمل عبر الإنترنت
view-invite-near-tor = تعمل من قريب، ومن بعيد حتى { $date }
view-invite-tor = تعمل عبر Tor حتى { $date }
view-invite-near-onion = تعمل من قريب، ومن بعيد عبر Tor
view-invite-onion = تعمل عبر Tor فقط
view-invite-near-starting = تعمل من قريب · يجري تشغيل Tor
view-invite-starting = لا تعمل بعد · يجري تشغيل Tor
view-invite-near-plain = تعمل من قريب، ولمن يضيف مرحّلك
view-invite-plain = تعمل فقط لمن يضيف مرحّلك
view-invite-near = تعمل من قريب فقط
view-invite-local = تعمل على شبكة مرحّلك فقط
view-invite-near-no-relay = تعمل من قريب · مرحّلك غير متصل
view-invite-no-relay = لا تعمل الآن · مرحّلك غير متصل
view-invite-nowhere = لا يمكن لأحد الوصول إليك بها الآن
view-card-invite = دعوة
view-card-invite-of = دعوة { $name }
view-card-own = دعوتك
view-card-name = { $name }
view-card-unknown = شخص جديد
view-card-group = رابط مجموعة · حتى { $date }
view-card-group-expired = رابط مجموعة · منتهي الصلاحية
view-card-group-of = رابط إلى { $name }
view-card-add = أضف جهة اتصال
view-card-view = اعرض المجموعة
view-card-open = افتح المحادثة

view-device-main = الجهاز الرئيسي
view-device-named = { $name }
view-device-page = هاتف أو متصفح
view-device-computer = حاسوب
view-device-main-only = جهازك الرئيسي وحده يستطيع فعل ذلك.
view-device-unlinked = هذا الجهاز غير مرتبط. يمكنك قراءة ما فيه ومحوه.
view-device-wrong-digits = هذه ليست الأرقام التي يعرضها الجهاز الجديد.
view-device-bad-code = هذا ليس رمز ربط كاملًا. اختر «ربط جهاز» على جهازك الرئيسي، وامسحه أو انسخه من جديد.
view-device-no-tor = الأمان مفعّل على جهازك الرئيسي، لكن هذه الصفحة لا تستطيع استخدام Tor. سترى المرحّلات عنوان هذا الجهاز.
view-device-page-cannot-link = قد يمحو المتصفح هذه الصفحة، لذا لا يمكن أن تكون الجهاز الرئيسي لغيرها. انقل ملفك الشخصي إلى حاسوب أولًا.
view-device-full = عدد الأجهزة التي ربطتها { $count }، وهو الحد الأقصى. ألغِ ربط أحدها أو استبدله.
view-device-expired = لم يربط الجهاز الرئيسي هذا الجهاز. ربما انتهت صلاحية الرمز: ابدأ من جديد برمز آخر.
view-device-no-relay = ليس لديك مرحّل، لذا لا تتبادل أجهزتك الرسائل إلا على الشبكة نفسها.
view-device-hidden = لن يجد الجهاز الجديد هذا الجهاز حتى تضبط «من يمكنه رؤيتي بالقرب مني» على «الجميع».
view-device-needs-update = أرسل جهاز آخر من أجهزتك شيئًا لا يستطيع هذا الإصدار قراءته. حدّث torTalk هنا.
view-device-statement-dropped = لم يبق في بطاقتك مكان لأقدم تغيير لمفتاحك. على جهات الاتصال التي ما زال لديها ذلك المفتاح أن تضيفك من جديد.
view-device-contact-waits = لدى { $name } إصدار أقدم من torTalk. تمر الرسائل بينكما عبر جهازك الرئيسي، وتنتظر ما دام مطفأً.
view-device-members-wait = الرسائل مع { $count } من الأعضاء تمر عبر جهازك الرئيسي، وتنتظر ما دام مطفأً.
view-device-commands-wait = تغييرات تنتظر جهازك الرئيسي: { $count }
view-device-refused = تعذّر على جهازك الرئيسي إجراء تغيير: { $reason }
view-delivery-waits-for-main = تنتظر جهازك الرئيسي
view-delivery-with-main = عند جهازك الرئيسي
view-group-sent-from-device = أُرسلت
view-device-linked-by = ربط { $name } جهازًا يستطيع قراءة هذه المحادثة.
view-device-unlinked-by = ألغى { $name } ربط جهاز.

## Calls
view-call-outgoing = مكالمة صادرة
view-call-incoming = مكالمة واردة
view-call-missed = مكالمة فائتة
view-call-in-progress = مكالمة جارية
view-call-calling = جارٍ الاتصال…
view-call-ringing = يرن…
view-call-connecting = جارٍ التوصيل…
view-call-reconnecting = جارٍ إعادة الاتصال…
view-call-finding-route = جارٍ البحث عن مسار
view-call-no-sound = لا يوجد صوت
view-call-local = على هذه الشبكة
view-call-direct = مباشر
view-call-relay = عبر مرحّل
view-call-tor = عبر Tor · أبطأ
view-call-muted = صوتك مكتوم
view-call-no-microphone = الميكروفون لديك لا يعمل
view-call-peer-muted = صوت { $name } مكتوم
view-call-peer-no-microphone = ميكروفون { $name } لا يعمل
view-call-ended = انتهت المكالمة
view-call-not-reached = تعذّر الوصول
view-call-no-answer = لا رد
view-call-cancelled = أُلغيت
view-call-unavailable = لا يمكنه تلقي المكالمات الآن
view-call-busy = في مكالمة أخرى
view-call-no-bridge = يتعذّر على مرحّل الطرف الآخر نقل المكالمة
view-call-crossed = اتصلتما في الوقت نفسه
view-call-elsewhere = على جهاز آخر
view-call-declined = مرفوضة
view-call-lost = انقطع الاتصال
view-call-shows-as-missed = ستظهر مكالمتك كمكالمة فائتة.
view-call-seconds = { $count } ث
view-call-minutes = { $count } د
view-call-unsupported = تطبيق هذا الشخص لا يستقبل المكالمات. يحتاج إلى تحديث، أو هو صفحة ويب بلا ميكروفون.
view-call-no-route = هذا الشخص غير متصل، ولا يمكن الاتصال به الآن عبر مرحّل أو Tor.
view-call-in-call = أنهِ المكالمة الحالية أولًا.
