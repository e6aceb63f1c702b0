# Tor invites and missing routes. Model-translated.

routes-tor = استخدام Tor للأشخاص البعيدين
routes-tor-means = تحدّث بلا خادم. من دون مرحّل يجب أن تكونا متصلين في الوقت نفسه. هذا لا يخفيك: ما زال القريبون يرونك، وترى شبكتك أنك تستخدم Tor، وترى جهات اتصالك متى تكون متصلًا.
routes-further = الوصول أبعد…
routes-add-tor = استخدام Tor أيضًا…
routes-progress = { $line }، { $percent }٪
routes-tor-title = استخدام Tor للوصول أبعد؟
routes-tor-online = لا يحتاج إلى خادم، لكن يجب أن تكونا متصلين معًا.
routes-tor-seen = ترى شبكتك أنك تستخدم Tor. وترى جهات اتصالك وكل من لديه دعوتك متى تكون متصلًا.
routes-tor-address = لا يخفي عنوان IP الخاص بك. «الأمان» يفعل ذلك.
routes-blocked = Tor محجوب هنا
routes-relay-moves = يعلن مرحّلك { $old } أنه ينتقل إلى { $new }. انتقل إلى العنوان الجديد ليستمر وصول الرسائل.
routes-relay-follow = استخدام العنوان الجديد
routes-use-tor = استخدام Tor
routes-no-tor = ليس الآن
routes-use-relay = إضافة مرحّل بدلًا منه
routes-invite-means = أبقِ torTalk مفتوحًا حتى يصل الرد. كل من لديه هذه الدعوة يرى متى تكون متصلًا.
routes-invite-online = متاحة عبر Tor. تنتهي: { $time }
routes-invite-offline = غير متاحة حاليًا. تنتهي: { $time }
routes-open-invite = دعوة عبر Tor
routes-close-invite = إغلاق هذه الدعوة
routes-found = تعمل هذه الدعوة عبر Tor. يجب أن تكونا متصلين في الوقت نفسه.
routes-found-expired = انتهت هذه الدعوة ولم تعد تعمل عبر Tor. اطلب دعوة جديدة أو أرسل دعوتك.
routes-own-addresses = عناوينك
