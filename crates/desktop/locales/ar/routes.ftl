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
routes-last-relay = هذا آخر مرحّل لديك. لن يصل إليك البعيدون إلا عبر جهات اتصال مشتركة، أو عبر Tor حين تكونان متصلين.
routes-own-addresses = عناوينك
routes-crowded = هذه الشبكة مزدحمة وقد لا يظهر بعض الأشخاص. دعواتهم ما زالت تعمل.
doctor-route-local-invite =
    دعوة { $name } تعمل فقط على الشبكة نفسها أو عبر جهة اتصال مشتركة.
    إن كنتما بعيدين، فليختر أحدكما «دعوة شخص بعيد».
doctor-route-invite-expired =
    انتهت دعوة { $name }.
    اطلب دعوة جديدة.
doctor-route-needs-tor =
    الوصول إلى { $name } عن بعد يحتاج إلى Tor.
    فعّل «استخدام Tor للأشخاص البعيدين» في الإعدادات.
doctor-route-no-relay =
    { $name } ليس قريبًا وليس لديه مرحّل، فتنتظره الرسائل أو تنتظر جهة اتصال مشتركة.
    للتحدث عن بعد، فعّلا «استخدام Tor للأشخاص البعيدين» في الإعدادات.
doctor-route-tor-not-ready =
    التحدث مع { $name } عن بعد يحتاج إلى Tor، وهو غير متصل.
    أبقِ torTalk مفتوحًا.
doctor-route-invite-silent =
    لم تستلم دعوة { $name } طلبك بعد.
    يجب أن تكونا متصلين في الوقت نفسه. إن أُغلقت فاطلب دعوة جديدة.
doctor-route-offline =
    لا يوجد اتصال مع { $name } عبر Tor.
    من دون مرحّل يجب أن تكونا متصلين في الوقت نفسه وأن تستخدما Tor.
doctor-route-no-way-back =
    لا تصلك ردود { $name } عن بعد لأنه ليس لديك مرحّل.
    أضف واحدًا، أو فعّلا «استخدام Tor للأشخاص البعيدين» في الإعدادات.
doctor-route-invisible =
    ليس لدى { $name } مرحّل، وأنت لا تجري اتصالات ما دمت غير ظاهر لأحد.
    غيّر ظهورك في الإعدادات.
doctor-route-no-address =
    { $name } ليس قريبًا وليس لديه مرحّل صالح أو عنوان onion.
    اطلب دعوة جديدة مع Tor أو مرحّل.
