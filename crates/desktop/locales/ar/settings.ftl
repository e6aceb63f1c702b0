# model-translated

settings-save = حفظ

settings-restart = يسري بعض هذا بعد إعادة تشغيل torTalk.
settings-restart-now = إعادة تشغيل torTalk
settings-restart-other = برنامج آخر يشغّل torTalk لهذه النافذة. يسري بعض هذا بعد إعادة تشغيل ذلك البرنامج.

settings-name = اسمك
settings-name-means = يرى الناس هذا الاسم وهذه الألوان
settings-name-long = هذا أطول من أن يكون اسمًا
settings-name-letters = فيه حرف لا يراه أحد
settings-no-name = لا اسم بعد

settings-people = الأشخاص
settings-visible = من يمكنه أن يراني هنا
settings-visible-also = إخفاء مخفي خفي خصوصية ظهور
settings-visible-everyone = الجميع
settings-visible-contacts = جهات الاتصال
settings-visible-nobody = لا أحد
settings-visible-everyone-means = كل من لديه torTalk على شبكة Wi-Fi هذه يرى اسمك.
settings-visible-contacts-means = جهات الاتصال وحدها ترى من أنت. يمكن للآخرين رؤية أن torTalk يعمل على هذا الحاسوب.
settings-visible-nobody-means = لا يجدك أحد على شبكة Wi-Fi هذه، ولا تجد أنت أحدًا.
settings-visible-untrusted = الأمان مفعّل ولا توجد هنا شبكة موثوقة، لذا لا يراك أحد من القريبين الآن.
settings-carry = حمل رسائل الأصدقاء
settings-carry-means = هي مغلقة ولا يمكنك قراءتها. { $count ->
    [0] لا تحمل منها شيئًا الآن.
    [one] تحمل منها رسالة واحدة الآن.
    [two] تحمل منها رسالتين الآن.
    [few] تحمل منها { $count } رسائل الآن.
    [many] تحمل منها { $count } رسالة الآن.
   *[other] تحمل منها { $count } رسالة الآن.
}
settings-read = إيصالات القراءة
settings-read-on = ترى جهات الاتصال أنك قرأت رسائلها.
settings-read-off = ترى جهات الاتصال أن الرسالة وصلت، لا أنك قرأتها.
settings-blocked = المحظورون
settings-blocked-means = { $count ->
    [0] لا أحد
    [one] شخص واحد لا تصلك رسائله
    [two] شخصان لا تصلك رسائلهما
    [few] { $count } أشخاص لا تصلك رسائلهم
    [many] { $count } شخصًا لا تصلك رسائلهم
   *[other] { $count } شخص لا تصلك رسائلهم
}
settings-unblock = إلغاء الحظر

settings-computer = هذا الحاسوب
settings-theme = المظهر
settings-theme-also = سمة ألوان داكن فاتح ليل
settings-theme-system = مثل النظام
settings-theme-light = فاتح
settings-theme-dark = داكن
settings-animations = الحركات
settings-animations-also = حركة تأثيرات تقليل
settings-animations-system = مثل النظام
settings-animations-on = تشغيل
settings-animations-off = إيقاف
settings-size = الحجم
settings-size-also = تكبير تصغير أكبر أصغر نص خط
settings-size-means = يمكن ذلك أيضًا بـ Ctrl + وCtrl −.
settings-language = اللغة
settings-language-system = مثل النظام
settings-clock = تنسيق الوقت
settings-clock-system = مثل النظام
settings-clock-12 = 12 ساعة
settings-clock-24 = 24 ساعة
settings-notifications = الإشعارات
settings-notifications-also = صوت جرس تنبيه رسالة
settings-notifications-means = ما يمكن أن يراه من ينظر إلى شاشتك.
settings-notifications-all = المرسل والرسالة
settings-notifications-names = المرسل فقط
settings-notifications-hidden = بلا أسماء
settings-notifications-off = لا شيء
settings-autostart = الفتح عند تشغيل الحاسوب
settings-background = مواصلة العمل بعد إغلاق النافذة
settings-background-means = تصلك الرسائل، وتحمل بعضها لأصدقائك.

settings-passphrase = كلمة السر
settings-passphrase-also = كلمة مرور باسورد قفل حماية تشفير
settings-passphrase-not-set = غير معيّنة: كل من يحوز هذا الحاسوب يستطيع قراءة محادثاتك.
settings-passphrase-is-set = معيّنة: محادثاتك محمية ما دام torTalk مغلقًا أو مقفلًا.
settings-passphrase-other = برنامج آخر يفتح هذا الملف الشخصي. أغلقه لتغيير كلمة السر أو لقفل torTalk.
settings-passphrase-set = تعيين…
settings-passphrase-change = تغيير…
settings-passphrase-old = كلمة السر الحالية
settings-passphrase-new = كلمة السر الجديدة
settings-passphrase-again = كلمة السر الجديدة مرة أخرى
settings-passphrase-differs = الكلمتان مختلفتان
settings-passphrase-weak = سهلة التخمين. الأفضل بضع كلمات لا علاقة بينها.
settings-passphrase-fair = صعبة التخمين. كلمة أخرى تجعلها آمنة.
settings-passphrase-strong = صعبة التخمين جدًا
settings-passphrase-lost = إذا نسيتها فلن يتمكن أحد من فتح محادثاتك.
settings-passphrase-removing = من دون كلمة سر يستطيع كل من يحوز هذا الحاسوب قراءة محادثاتك.
settings-passphrase-set-now = تعيين كلمة السر
settings-passphrase-change-now = تغيير كلمة السر
settings-passphrase-remove = إزالة كلمة السر
settings-passphrase-remove-it = إزالة…
settings-passphrase-show = إظهار
settings-passphrase-hide = إخفاء
settings-lock = القفل
settings-lock-now = اقفل الآن
settings-lock-means = لا يُرسل شيء ولا يُستقبل حتى تُدخل كلمة السر مجددًا.

settings-recovery-title = ضائع أو مسروق
settings-recovery = رمز الاستعادة
settings-recovery-also = ضياع سرقة ورقة مفتاح جهاز جديد
settings-recovery-none = على الورق، يثبت لجهات اتصالك أنك أنت إذا ضاع هذا الحاسوب أو سُرق. ليس لديك رمز بعد.
settings-recovery-there = لديك رمز. احفظ الورقة حيث لا يجدها أحد، وليس مع هذا الحاسوب.
settings-recovery-other = برنامج آخر يشغّل torTalk لهذه النافذة. أنهِه أولًا.
settings-recovery-make = إنشاء رمز
settings-recovery-another = رمز آخر…
settings-recovery-another-means = من يعرف الرمز الأول من جهات اتصالك لا يصدّق غيره. أنشئ رمزًا آخر فقط إذا ضاعت الورقة: يصلح لمن تضيفهم من الآن.
settings-recovery-another-now = إنشاء رمز آخر
settings-recovery-code = رمز الاستعادة
settings-recovery-address = عنواني
settings-recovery-begin = ماذا أفعل…
settings-recovery-group = انظر مرة أخرى إلى المجموعة { $group }
settings-recovery-wrong = قارن كل المجموعات بورقتك
settings-stolen = يستطيع شخص آخر أن يكتب باسمي
settings-stolen-means = كان هذا الحاسوب في يد غيرك، أو لدى أحدهم نسخة من ملفك.
settings-stolen-none = لا شيء يثبت لجهات اتصالك أنك أنت. أخبر كل واحد منهم بنفسك، وابدأ بملف جديد.
settings-stolen-text = تحصل على عنوان جديد ورمز استعادة جديد. تبقى جهات الاتصال والمحادثات. تتبعك جهات اتصالك تلقائيًا، وترفض من يأتي بالمفتاح القديم. اكتب الرمز الذي على ورقتك.
settings-stolen-now = منع الشخص الآخر
settings-stolen-greeting = مفتاحي القديم في يد غيري. هذا مفتاحي الجديد.
settings-lost = أضعت جهازًا آخر
settings-lost-means = تتعرف عليك هنا جهات الاتصال التي كانت لديك هناك.
settings-lost-text = اكتب ما على ورقة الجهاز الضائع. ثم أضف جهات اتصالك بدعواتهم، أو التقِ بهم.
settings-lost-address = العنوان الذي على الورقة
settings-lost-now = ليتعرفوا عليّ

settings-further = أبعد من هنا
settings-relays = المرحّلات
settings-relays-also = خادم سيرفر إنترنت
settings-relays-none = تحتفظ برسائلك حتى يعود أصحابها. ليس لديك أي منها بعد.
settings-relays-means = تحتفظ برسائلك حتى يعود أصحابها. { $count ->
    [0] لا يمكن الوصول إلى أي منها الآن.
    [one] يمكن الوصول إلى واحد منها الآن.
    [two] يمكن الوصول إلى اثنين منها الآن.
    [few] يمكن الوصول إلى { $count } منها الآن.
    [many] يمكن الوصول إلى { $count } منها الآن.
   *[other] يمكن الوصول إلى { $count } منها الآن.
}
settings-relays-most = أربعة مرحّلات هي الحد الأقصى.
settings-relay-address = عنوان مرحّل
settings-relay-wrong = اكتبه هكذا: https://relay.example:8443
settings-relay-plain = قد يتنصت آخرون على الطريق. اكتب https://، أو اسمح بذلك في الأسفل.
settings-relay-twice = لديك هذا المرحّل بالفعل
settings-relay-add = إضافة
settings-relay-remove = إزالة { $url }
settings-relay-key = يُعرف بمفتاحه { $key }…
settings-relay-insecure = قد يتنصت آخرون على الطريق إليه
settings-relay-open = السماح باتصال غير مشفّر
settings-relay-open-means = يرى الآخرون على الشبكة أنك تستخدم هذا المرحّل، لكن لا يرون ما تكتبه.
settings-relay-adopted = { $how }. جاء مع دعوة.
settings-relay-up = يمكن الوصول إليه
settings-relay-connecting = جارٍ البحث عنه
settings-relay-safety = ليست لديه شهادة صالحة، لذلك لا يُستخدم والأمان يعمل
settings-relay-no-tor = لا يمكن الوصول إليه إلا عبر Tor، وهو لا يعمل الآن
settings-relay-not-dialled = لا يمكن الوصول إليه إلا عبر Tor، وهو يُستخدم والأمان يعمل، أو لمرحّلات أضفتها بنفسك
settings-relay-refused = لا يعمل هناك مرحّل حاليًا
settings-relay-silent = لا يردّ
settings-relay-no-way = لا طريق إليه من هذه الشبكة
settings-relay-no-address = هذا العنوان غير معروف. تأكد أنه مكتوب بشكل صحيح.
settings-relay-unreachable = لا يمكن الوصول إليه
settings-relay-other-key = مفتاحه غير الذي كان من قبل. اسأل من يديره قبل أن تثق به.
settings-relay-no-relay = ما يردّ هناك ليس مرحّلًا
settings-relay-not-private = قد يتنصت آخرون على الطريق، لذلك لا يُستخدم
settings-relay-clock = ساعة هذا الحاسوب غير صحيحة، فلا يمكن الحكم على شهادته. اضبط الساعة.
settings-relay-expired = انتهت صلاحية شهادته. تأكد من أن ساعة هذا الحاسوب صحيحة؛ فإن كانت كذلك فاطلب ممن يديره تجديد الشهادة.
settings-relay-not-yet-valid = شهادته لم تصبح صالحة بعد. اسأل من يديره هل ساعته صحيحة.
settings-relay-other-name = شهادته لاسم آخر. اكتب العنوان تمامًا كما أُعطي لك.
settings-relay-unknown-issuer = لا يضمن شهادته أحد يثق به هذا الحاسوب. اطلب ممن يديره شهادة أخرى أو عنوان onion.
settings-relay-no-tls = لا يشفّر الطريق، فقد يتنصت آخرون. تأكد من صحة العنوان، أو اطلب عنوان onion.
settings-relay-other-tls = تشفيره قديم جدًا. اطلب ممن يديره تحديثه.
settings-relay-in-the-clear = مع http:// قد يتنصت آخرون على الطريق، لذلك لا يُستخدم. اكتب https:// إن كانت له شهادة.
settings-relay-no-authorities = لا يثق هذا الحاسوب بأي شهادة. ثبّت الشهادات، وغالبًا ما تكون في الحزمة ca-certificates.
settings-relay-full = لا يقبل مزيدًا من الأشخاص. استخدم مرحّلًا آخر أو اسأل من يديره
settings-ways = الطرق التي تسلكها الاتصالات
settings-way-onion = عبر Tor، مخفي من الجانبين
settings-way-tor = عبر Tor
settings-way-network = على شبكة Wi-Fi هذه
settings-way-direct = عبر الإنترنت المفتوح حيث يرى الآخرون مكانك
settings-way-other = عبر طريق آخر
settings-way-down = غير متصل. { $way }
settings-other-ways = سلوك طرق أخرى عبر Tor
settings-tor-off = غير مستخدم الآن
settings-tor-starting = يجري التجهيز · { $percent } %
settings-tor-private = يعمل، شغّله torTalk
settings-tor-running = يعمل، على { $at }
settings-tor-fails = غير متصل
settings-service = من دون مرحّل
settings-service-up = تصل إليك جهات الاتصال عبر Tor.
settings-service-soon = ستصل إليك جهات الاتصال عبر Tor قريبًا.
settings-service-relays = تصل إليك جهات الاتصال عبر المرحّلات فقط: لا يتيح Tor هذا أكثر من ذلك.
settings-last-error = آخر ما لم ينجح
settings-networks = الشبكات
settings-networks-means = ما دام الأمان يعمل، لا يجدك من على شبكة Wi-Fi نفسها ولا تجدهم إلا حيث تثق بها.
settings-trust = الثقة بـ { $name }
settings-bridges = الجسور
settings-bridges-means = طرق إلى Tor للشبكات التي تحجبه. احصل عليها من { $page } والصقها هنا.
settings-bridge-wrong = لا جسر في هذا. في الجسر عنوان مثل 192.0.2.7:443

settings-advanced = متقدم
settings-more-means = المنفذ والشبكات وعناوين الأشخاص
settings-port = المنفذ
settings-port-any = أي منفذ متاح
settings-port-means = يستمع torTalk على المنفذ { $port }.
settings-port-none = لا يستمع torTalk على أي منفذ.
settings-port-wrong = المنفذ رقم من 1024 إلى 65535
settings-interfaces = استخدام كل شبكة مناسبة
settings-interfaces-on = تُستخدم كل الشبكات عدا الأنفاق والشبكات الافتراضية.
settings-interfaces-off = تُستخدم الشبكات المحددة أدناه فقط.
settings-interface-gone = غير موجودة حاليًا
settings-peers = أشخاص بعنوان ثابت
settings-peers-means = لشبكة لا يجد فيها الناس بعضهم بعضًا تلقائيًا.
settings-peer-address = العنوان والمنفذ
settings-peer-wrong = اكتبه هكذا: 192.168.1.7:45454
settings-peer-add = إضافة
settings-peer-remove = إزالة { $address }
settings-hello = إخبار الغرباء بأن تحيتهم وصلت
settings-hello-on = يرى الغرباء أن طلبهم وصل.
settings-hello-off = لا يتلقى الغرباء إيصالًا حتى تقبل.

settings-about = حول torTalk
settings-folder = مكان محادثاتك
settings-folder-show = إظهار
settings-version = الإصدار { $version }
settings-credits = ما صنعه آخرون
settings-credits-own = torTalk حر بهذه الرخصة أو بتلك، كما تشاء
settings-credits-others = الخطوط والصور
settings-credits-parts = أجزاء كتبها آخرون

settings-network = لماذا لا أرى أحدًا؟
settings-network-looking = جارٍ البحث حولك
settings-network-again = البحث مجددًا
settings-network-add = إضافة شخص بدعوة
settings-network-looked = ما جرى فحصه قبل قليل
settings-network-people = { $count ->
    [zero] لا ترى أحدًا
    [one] ترى شخصًا واحدًا
    [two] ترى شخصين
    [few] ترى { $count } أشخاص
    [many] ترى { $count } شخصًا
   *[other] ترى { $count } شخص
}
settings-network-fine = لا عائق في هذا الحاسوب ولا في شبكته.
settings-network-nobody = لا أحد آخر هنا
settings-network-alone = لا شيء يعيق الطريق. من يفتح torTalk على شبكة Wi-Fi هذه يظهر تلقائيًا.
settings-network-now = في هذه اللحظة
settings-network-friends = جهات الاتصال الموجودة هنا
settings-network-no-friend = لا أحد حاليًا
settings-network-strangers = { $count ->
    [0] لا يوجد آخرون هنا
    [one] هنا شخص آخر
    [two] هنا شخصان آخران
    [few] هنا { $count } آخرون
    [many] هنا { $count } آخرون
   *[other] هنا { $count } آخرون
}
settings-network-relays = يمكن الوصول إلى { $up } من { $all }
settings-network-carried = { $count ->
    [0] لا تحمل شيئًا لغيرك
    [one] تحمل رسالة واحدة لغيرك
    [two] تحمل رسالتين لغيرك
    [few] تحمل { $count } رسائل لغيرك
    [many] تحمل { $count } رسالة لغيرك
   *[other] تحمل { $count } رسالة لغيرك
}
settings-network-waiting = { $count ->
    [0] كل رسائلك في الطريق أو وصلت.
    [one] رسالة واحدة من رسائلك ما زالت على هذا الحاسوب فقط.
    [two] رسالتان من رسائلك ما زالتا على هذا الحاسوب فقط.
    [few] { $count } من رسائلك ما زالت على هذا الحاسوب فقط.
    [many] { $count } من رسائلك ما زالت على هذا الحاسوب فقط.
   *[other] { $count } من رسائلك ما زالت على هذا الحاسوب فقط.
}
