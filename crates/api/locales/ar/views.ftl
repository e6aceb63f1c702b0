# Model-translated from ../en/views.ftl.

view-notes = لا تُرسل عبر الشبكة أبدًا
view-connected = متصل
view-direct = متصل · اتصال مباشر
view-direct-pending = بانتظار الاتصال المباشر · تذهب الرسائل إلى مرحّله
view-direct-failed = فشل الاتصال المباشر · تذهب الرسائل إلى مرحّله
view-relay-untried = سيجرّب torTalk مرحّله
view-relay-failed = غير متصل · يتعذّر استخدام مرحّله
view-waits-for-contact = غير متصل · الرسائل تنتظره أو تنتظر جهة اتصال مشتركة
view-not-connected = غير متصل
view-both-need-tor = غير متصل · من دون مرحّل يحتاج هو أيضًا إلى Tor
view-waits-for-tor = غير متصل · تنتظر الرسائل حتى يتصل Tor
view-no-tor-no-network = غير متصل · لا اتصال بـ Tor ولا شبكة موثوقة
view-offline = أنت غير متصل · تنتظر الرسائل توفّر شبكة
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
view-relay-plain = مرحّل { $name } ({ $address }) غير مشفّر، لذا لا يُستخدم. تصل الرسائل مباشرة أو عبر جهة اتصال فقط.
view-relay-plain-advice = اطلب من { $name } استخدام مرحّل https:// أو onion.
view-relay-private = إنه على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة إن كنت عليها، أو اطلب من جهة اتصالك إضافة مرحّل على الإنترنت.
view-relay-other-key = مفتاحه ليس المفتاح الذي أعطتك إياه جهة اتصالك. إذا أُعيد إعداد المرحّل، فعليها إزالته وإضافته من جديد. ثم تبادلا دعوات جديدة.
view-no-shared-route = ليس لجهة الاتصال هذه مرحّل، ولا يستطيع هذا التطبيق استخدام الشبكة المحلية. اطلب دعوة فيها مرحّل، أو أرسل دعوتك.
view-no-tor-here = تنتظر الرسائل حتى يقترب هذا الشخص أو جهة اتصال مشتركة. لا يستطيع المتصفح استخدام Tor، لذا يحتاج كلاكما إلى مرحّل عن بعد.
view-no-request = لا يُرسَل أي طلب اتصال إلى { $name }.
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
view-route-local-invite = دعوة { $name } تعمل فقط على الشبكة نفسها أو عبر جهة اتصال مشتركة.
view-route-needs-tor = الوصول إلى { $name } عن بعد يحتاج إلى Tor.
view-route-no-relay = { $name } ليس قريبًا وليس لديه مرحّل، فتنتظره الرسائل أو تنتظر جهة اتصال مشتركة.
view-route-tor-not-ready = التحدث مع { $name } عن بعد يحتاج إلى Tor، وهو غير متصل.
view-route-no-way-back = لا تصلك ردود { $name } عن بعد لأنه ليس لديك مرحّل.
view-route-invisible = ليس لدى { $name } مرحّل، وأنت لا تجري اتصالات ما دمت غير ظاهر لأحد.
view-through-relay = يمكن الوصول إليه عبر مرحّل
view-stranger = ليس جهة اتصال
view-key-changed = لدى { $name } مفتاح جديد، مؤكَّد برمز الاسترداد.
view-claimed = يدّعي شخص آخر أيضًا أنه { $name } مستخدمًا رمز الاسترداد. قارنا رقم الأمان شخصيًا أو بالهاتف.
view-route-relay-full = لا مكان لرسالتك في مرحّل { $name }.
view-keeps-trying = يواصل torTalk المحاولة.
view-if-online = إذا كان قد اتصل، فتبادلا دعوتين جديدتين.
view-check-clock = تحقق أولًا من ساعة هذا الجهاز.
view-older-node = يشغّل إصدار أقدم من torTalk هذا الملف. أعد تشغيله بهذا الإصدار لرؤية كل التحذيرات.
view-action-verify = تحقق
view-action-invites = تبادل الدعوات
view-action-show-tor = حالة Tor
view-action-add-relay = إضافة مرحّل
view-action-show-relays = حالة المرحّل
view-action-visibility = تغيير الظهور
view-action-use-tor = استخدام Tor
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
view-relay-adopted = يحاول torTalk استخدام مرحّل الدعوة لرسائلك أيضًا. يمكنك في الإعدادات معرفة ما إذا كان يعمل أو يحتاج إلى موافقتك، وإزالته.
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
view-file-wait-link = بانتظار اتصال مباشر مع { $name }
view-file-wait-upload = بانتظار أن يتصل { $name } أو يرفعه
view-file-wait-recipient = بانتظار أن ينزّله { $name }
view-file-wait-peer-paused = أوقفه { $name } مؤقتًا
view-file-wait-peer-disk = قرص { $name } ممتلئ
view-file-wait-old-version = يحتاج { $name } إلى إصدار أحدث من torTalk
view-file-wait-contact = بانتظار أن تصبح أنت و{ $name } جهتي اتصال
view-file-wait-relay-limit = يتجاوز حد المرحّل البالغ { $limit }. بانتظار اتصال مباشر
view-file-wait-relay-full = لا توجد مساحة لدى المرحّل حاليًا
view-file-wait-relay = المرحّل غير متاح أو يرفض الملف
view-file-wait-not-offered = لا يتيح { $name } هذا الملف
view-file-wait-bad-data = وصلت بيانات تالفة وتم تجاهلها
view-file-wait-disk-full = قرصك ممتلئ
view-file-wait-disk-write = تتعذر كتابة الملف
view-file-wait-disk-read = تتعذر قراءة الملف

view-group-members = الأعضاء: { $count }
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
view-group-rename = إعادة تسمية المجموعة
view-group-details = تفاصيل المجموعة
view-group-add-people = إضافة أشخاص
view-group-refused = هذا غير ممكن في هذه المجموعة.
view-file-shared = الملف لدى أحد الأعضاء ويمكنه تمريره
view-file-wait-holder = بانتظار عضو لديه الملف
view-file-wait-member = يمكن للأعضاء تنزيله ما دمت متصلًا
view-group-offered = عُرض على { $count } من { $total } من الأعضاء
view-group-offered-to = عُرض على { $name }
view-group-keep-open = جارٍ الإرسال: أبقِ هذه الصفحة مفتوحة
view-group-slow = مع الأمان، يكون الإرسال إلى هذا العدد من الأعضاء بطيئًا ويستهلك بيانات كثيرة.
view-group-no-mailbox = يرفض مرحّلك صندوقك الخاص بالمجموعات. اطلب من مشغّله مساحة أو رمز دعوة جديدًا.
view-group-link = رابط هذه المجموعة
view-group-link-approval = يمكن لمن لديه هذا الرابط أن يطلب منك الانضمام.
view-group-link-open = يُقبل كل من لديه هذا الرابط عندما يصل طلبه إلى جهازك.
view-group-link-life = ينتهي بعد 7 أيام من إنشائه، ويتضمن دعوتك الشخصية.
view-group-link-near = ليس لديك مرحّل، لذا يعمل فقط بالقرب منك ولجهات اتصال الأعضاء.
view-group-link-contacts = ليس لديك مرحّل وأنت مخفي عن الغرباء، لذا يعمل فقط لجهات اتصال الأعضاء.
view-group-action-link = استخدام رابط بموافقة
view-group-action-open-link = استخدام رابط بلا موافقة
view-group-action-revoke-link = إلغاء الرابط وطلباته
view-group-action-approve = قبول { $name }
view-group-action-reject = رفض { $name }
view-group-action-withdraw = إيقاف الطلب
view-group-role-asking = يطلب الانضمام
view-group-requested = طلب { $name } الانضمام
view-group-requests = هناك طلب انضمام ينتظر في تفاصيل المجموعة.
view-group-join = طلب الانضمام
view-group-join-found = هذا رابط إلى المجموعة «{ $title }».
view-group-join-means = إن لم يكن لديك مرحّل فستستخدم مرحّل الرابط. وإن تعذّر الوصول إلى مشرفه، تتلقى جهات اتصالك المتصلة الطلب لتمريره.
view-group-join-requests = طلبات انضمامك
view-group-join-waiting = لم يُرسل بعد: يلزم اتصال بالمشرف أو مرحّله أو جهة اتصال في المجموعة
view-group-join-with-contacts = سُلّم إلى جهات اتصالك، وستمرّره إن كانت من الأعضاء
view-group-join-sent = أُرسل الطلب. لن تُبلَّغ إن رُفض أو أُلغي الرابط
view-group-join-ended = لا ردّ خلال 7 أيام. اطلب رابطًا جديدًا
view-group-succeeded = لدى { $name } مفتاح جديد
view-group-undone-removal = إزالة { $name } لاغية. ولا يصله ما كُتب في غيابه
view-group-undone-admission = دعوة { $name } لاغية
view-group-undone-name = عاد اسم المجموعة إلى «{ $title }»
view-group-undone-timer = عادت الرسائل المختفية إلى إعدادها السابق
view-group-held-back = غير مؤكدة: الكتابة الآن للمشرفين فقط
