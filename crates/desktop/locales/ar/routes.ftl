# Tor invites and missing routes. Model-translated.

routes-tor = استخدام Tor للأشخاص البعيدين
routes-tor-means = تحدّث بلا خادم. من دون مرحّل يجب أن تكونا متصلين في الوقت نفسه. هذا لا يخفيك: ما زال القريبون يرونك، وترى شبكتك أنك تستخدم Tor، وترى جهات اتصالك متى تكون متصلًا.
routes-use-tor = استخدام Tor
routes-no-tor = بدون Tor
routes-use-relay = إضافة مرحّل بدلًا منه
routes-invite = دعوة شخص بعيد
routes-invite-means = نُسخت. أرسلها وأبقِ torTalk مفتوحًا. كل من يملكها يرى متى تكون متصلًا.
routes-invite-online = متاحة عبر Tor. تنتهي: { $time }
routes-invite-offline = غير متاحة حاليًا. تنتهي: { $time }
routes-open-invite = دعوة مفتوحة
routes-close-invite = إغلاق هذه الدعوة
routes-found = تعمل هذه الدعوة عبر Tor. يجب أن تكونا متصلين في الوقت نفسه.
routes-found-expired = انتهت هذه الدعوة ولم تعد تعمل عبر Tor. اطلب دعوة جديدة أو أرسل دعوتك.
routes-own-addresses = عناوينك
