# The states of relays, and the findings of `doctor`.

## Relays

relay-up = متصل
relay-captive-portal = يبدو أن هذه الشبكة تتطلب تسجيل الدخول. سجّل الدخول من المتصفح.
relay-connecting = جارٍ الاتصال…
relay-private-address = على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة، أو استخدم مرحّلًا على الإنترنت. على الشبكة الموثوقة، حدّده بعنوان IP.
relay-other-key = تغيّر مفتاح المرحّل. إذا أكّد المشغّل ذلك، فأزل المرحّل ثم أضفه من جديد.
relay-no-relay = الخادم على هذا العنوان ليس مرحّلًا
relay-not-private = غير مستخدم لأن الاتصال غير آمن
relay-no-tor = لا يمكن الوصول إليه إلا عبر Tor، وهو لا يعمل الآن
relay-safety = ليست لديه شهادة صالحة، لذلك لا يُستخدم والأمان يعمل
relay-full = لا يقبل مزيدًا من الأشخاص. استخدم مرحّلًا آخر أو اسأل المشغّل
relay-refused = رُفض الاتصال: لا يعمل مرحّل على هذا العنوان
relay-silent = لا يردّ
relay-no-way = يتعذّر الوصول إليه من هذه الشبكة
relay-no-address = هذا العنوان غير معروف. تأكد أنه مكتوب بشكل صحيح.
relay-not-dialled = لا يمكن الوصول إليه إلا عبر Tor. فعّل «استخدام Tor للأشخاص البعيدين» في الإعدادات
relay-standby = احتياطي: يُستخدم عنوان آخر للمرحّل نفسه
relay-unreachable = لا يمكن الوصول إليه
relay-address-limit = يستخدم هذا المرحّل أشخاص كثيرون من عنوان IP الخاص بك. انتظر أو اسأل المشغّل
relay-overloaded = هذا المرحّل مثقل. انتظر أو استخدم مرحّلًا آخر
relay-invite-required = يتطلب هذا المرحّل رمز دعوة من مشغّله. أضف العنوان مرة أخرى متبوعًا بالعلامة # ثم الرمز
relay-invite-invalid = رمز الدعوة خاطئ أو ملغى أو مستنفد. اطلب رمزًا جديدًا من المشغّل
relay-closed = هذا المرحّل مغلق أمام المستخدمين الجدد. استخدم مرحّلًا آخر أو اسأل المشغّل
relay-clock = ساعة هذا الحاسوب غير صحيحة، فلا يمكن الحكم على شهادته. اضبط الساعة.
relay-no-authorities = لا يثق هذا الحاسوب بأي شهادة. ثبّت الشهادات، وغالبًا ما تكون في الحزمة ca-certificates.
relay-expired = انتهت صلاحية شهادته. تأكد من أن ساعة هذا الحاسوب صحيحة؛ فإن كانت كذلك فاطلب من المشغّل تجديد الشهادة.
relay-not-yet-valid = شهادته لم تصبح صالحة بعد. اسأل المشغّل هل ساعته صحيحة.
relay-other-name = شهادته لاسم آخر. اكتب العنوان تمامًا كما أُعطي لك.
relay-unknown-issuer = شهادته ليست من جهة موثوقة. اطلب من المشغّل شهادة موثوقة أو عنوان onion.
relay-no-tls = لا يدعم الاتصالات المشفّرة. تحقق من العنوان أو اطلب من المشغّل عنوان onion. لاستخدامه بلا تشفير، أزله ثم أضفه من جديد بعنوان يبدأ بـ http.
relay-other-tls = إصدار TLS لديه قديم جدًا. اطلب من المشغّل تحديثه.
relay-in-the-clear = غير مستخدم لأن http:// غير مشفّر. استخدم https:// إن كانت للمرحّل شهادة.

## Findings

doctor-node-silent =
    torTalk لا يستجيب
    تحقّق هل هذا الحاسوب أو قرصه مشغول.
doctor-node-fails =
    تعذّر الحصول على حالة torTalk
    { $error }
doctor-node-runs = torTalk يعمل
doctor-node-older =
    يعمل إصدار أقدم من torTalk في الخلفية، لذلك تُخطّيت بعض الفحوص
    أغلقه ثم أعد تشغيل هذا التطبيق.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = يمكن حفظ الرسائل الجديدة
doctor-store-fails =
    لا يمكن حفظ الرسائل الجديدة
    { $error }
doctor-messages-readable = يستطيع torTalk فتح رسائلك
doctor-messages-fail =
    لا يستطيع torTalk فتح رسائلك
    { $error }
doctor-folder-closed = أنت وحدك تستطيع الوصول إلى مجلد ملفك الشخصي
doctor-folder-open =
    يستطيع مستخدمون آخرون لهذا الحاسوب الوصول إلى مجلد ملفك الشخصي
    لتقييد الوصول شغّل: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    نسخة سابقة من محادثاتك في { $folder } تُفتح دون كلمة سر.
    احذف ذلك المجلد إن لم تعد بحاجة إليه.
doctor-copy-with-own-passphrase =
    نسخة سابقة من محادثاتك في { $folder } تُفتح بكلمة السر التي كانت لها آنذاك.
    احذف ذلك المجلد إن لم تعد بحاجة إليه.
doctor-disk-full =
    لم يبق على هذا القرص سوى { $free_mib } MiB
    أفرغ بعض المساحة.
doctor-disk-free = على هذا القرص { $free_mib } MiB فارغة
doctor-disk-unknown = لا يُعرف كم بقي فارغًا على هذا القرص
doctor-clock-long-ago =
    تشير الساعة إلى { $time }، وذلك منذ زمن بعيد
    اضبط التاريخ والوقت.
doctor-clock-behind-stored =
    الساعة متأخرة { $off_ms } عمّا حُفظ هنا
    تحقّق هل هي صحيحة.
doctor-clock-certificate =
    تشير الساعة إلى { $time }، وبحسبها لا تصلح شهادة { $url }
    اضبط التاريخ والوقت.
doctor-clock-right = تشير الساعة إلى { $time }
doctor-clock-behind =
    الساعة متأخرة { $off_ms } مقارنةً بساعات أخرى عددها { $count }
    اضبط التاريخ والوقت.
doctor-clock-ahead =
    الساعة متقدمة { $off_ms } مقارنةً بساعات أخرى عددها { $count }
    اضبط التاريخ والوقت.
doctor-clock-behind-one =
    الساعة متأخرة { $off_ms } عن ساعة { $whose }
    اضبط الخاطئة منهما.
doctor-clock-ahead-one =
    الساعة متقدمة { $off_ms } على ساعة { $whose }
    اضبط الخاطئة منهما.
doctor-clock-behind-carriers =
    الساعة متأخرة { $off_ms } على الأقل عن الأجهزة التي تنقل الرسائل للجميع
    قد تُسقط هذه الأجهزة رسائلك. اضبط الساعة الخاطئة.
doctor-clock-ahead-carriers =
    الساعة متقدمة { $off_ms } على الأقل على الأجهزة التي تنقل الرسائل للجميع
    قد تُسقط هذه الأجهزة رسائلك. اضبط الساعة الخاطئة.
doctor-clock-of-ahead =
    ساعة { $whose } متقدمة { $off_ms }
    أخبرهم، أو تحقّق هل ساعتك صحيحة.
doctor-clock-of-behind =
    ساعة { $whose } متأخرة { $off_ms }
    أخبرهم، أو تحقّق هل ساعتك صحيحة.
doctor-port-open = يستمع torTalk على المنفذ { $port }
doctor-port-free = المنفذ { $port } متاح
doctor-port-in-use = المنفذ { $port } مستخدم، لذلك يأخذ torTalk منفذًا آخر
doctor-port-taken =
    يستخدم برنامج آخر المنفذ { $port }
    أغلقه، أو اختر منفذًا آخر في الإعدادات.
doctor-port-unusable =
    لا يستطيع torTalk استخدام المنفذ { $port }
    اختر غيره في الإعدادات.
doctor-interfaces-unknown =
    تعذّر سرد واجهات الشبكة
    { $error }
doctor-interface-missing =
    واجهة الشبكة { $name } غير متاحة
    صِلها، أو اختر غيرها في الإعدادات.
doctor-interfaces-used = واجهات الشبكة المحددة: { $names }
doctor-interfaces-modem = متصل عبر مودم ({ $name }). لا يُبحث فيه عن الأشخاص القريبين
doctor-interfaces-none =
    هذا الحاسوب غير متصل بأي شبكة
    تكفي أي شبكة Wi-Fi، حتى نقطة اتصال هاتف بلا إنترنت. اتصلا بها كلاكما. يعمل أيضًا كابل شبكة بين حاسوبين، دون موجّه. يمكن لذاكرة USB نقل الرسائل والملفات بينكما.
doctor-interfaces-virtual =
    هذا الحاسوب متصل بـ { $names } فقط، وهي مستبعدة لأنها نفق أو شبكة افتراضية
    صِله بشبكة أخرى، أو اختر تلك في الإعدادات.
doctor-firewall-lets = اتصالات هذا الحاسوب بنفسه تعمل
doctor-firewall-on =
    جدار الحماية { $name } يعمل وقد يحجب الاتصالات الواردة
    للسماح لـ torTalk شغّل: { $command }
doctor-firewall-blocks =
    جدار الحماية في هذا الحاسوب يحجب المنفذ { $port }
    اسمح بالدخول عبر منفذ TCP { $port }.
doctor-firewall-keeps-in =
    جدار الحماية في هذا الحاسوب لا يسمح بخروج شيء إلى { $address }
    اسمح بخروج TCP.
doctor-hidden = إعداد الظهور لديك «لا أحد»
doctor-discovery-off = الاكتشاف متوقف: يتصل torTalk بالعناوين الموجودة في الإعدادات فقط
doctor-multicast-works = يستقبل هذا الحاسوب إشاراته التجريبية
doctor-multicast-partial = يعمل الاكتشاف التلقائي على { $interface }، لكن ليس من العنوان { $address }
doctor-multicast-blocked =
    جدار الحماية في هذا الحاسوب يحجب اكتشاف القريبين
    اسمح بالحركة الواردة والصادرة على منفذ UDP { $port }.
doctor-multicast-unsent =
    الاكتشاف التلقائي لا يعمل على { $interface }
    أضف جهات الاتصال بدعوة، أو أدخل عناوين IP الخاصة بهم في الإعدادات.
doctor-multicast-unheard =
    تطبيق آخر يحجب اكتشاف القريبين
    تحقق من التطبيق الذي يستخدم منفذ UDP { $port }.
doctor-multicast-lost =
    { $address } متصل، لكن الاكتشاف التلقائي لا يجد أحدًا
    إما أن هذه الشبكة تحجب الاكتشاف أو أن الآخرين مخفيون. أدخل عناوين IP الخاصة بهم في الإعدادات.
doctor-neighbour-refuses = اكتُشف { $address }، لكنه لا يقبل الاتصالات على المنفذ { $port }
doctor-neighbour-blocked =
    { $address } يرد، لكن ليس على المنفذ { $port }: جدار حماية هناك أو هنا يعيق الطريق
    اسمح هناك بالدخول عبر منفذ TCP { $port }، وهنا بخروج TCP.
doctor-neighbours-silent =
    أجهزة مكتشفة يتعذّر الوصول إليها: { $addresses }. يمكن الوصول إلى غيرها
    ربما يحجب جدار حمايتها كل الاتصالات.
doctor-neighbours-apart =
    هذه الشبكة تعزل الأجهزة بعضها عن بعض، أو أن جدران حمايتها تحجب كل الاتصالات
    أجهزة مكتشفة يتعذّر الوصول إليها: { $addresses }. استخدم شبكة أخرى، مثل نقطة اتصال هاتف، أو مرحّلًا.
doctor-neighbours-none =
    لم يُعثر على أجهزة: إما أنه لا أحد بالقرب منك، أو أنهم مخفيون أو فعّلوا الأمان، أو أن هذه الشبكة تحجب الاكتشاف
    يمكنك إدخال عنوان IP لجهاز في الإعدادات.
doctor-neighbours-here = المكتشفة: { $heard } · المتصلة: { $linked }
doctor-neighbours-loopback = إعدادات الشبكة لديك توقف الاكتشاف على هذه الشبكة، لذلك لا يُعثر على الأشخاص القريبين
doctor-relays-unknown = حالة مرحّلاتك غير معروفة
doctor-safety-on = الأمان يعمل: لا يمكن الوصول إلى شيء خارج الشبكة المحلية
doctor-tor-clock-ahead =
    الساعة متقدمة { $off_ms }، وTor يحتاجها مضبوطة
    اضبط التاريخ والوقت.
doctor-tor-clock-behind =
    الساعة متأخرة { $off_ms }، وTor يحتاجها مضبوطة
    اضبط التاريخ والوقت.
doctor-tor-clock =
    الساعة غير مضبوطة، وTor يحتاجها مضبوطة
    اضبط التاريخ والوقت.
doctor-tor-no-network =
    لا يجد Tor طريقًا إلى الإنترنت
    صِل هذا الحاسوب بشبكة متصلة بالإنترنت. { view-no-internet-advice }
doctor-tor-blocked =
    لا يمكن الوصول إلى Tor من هنا، وربما تحجبه هذه الشبكة
    احصل على جسور من { $bridges } وأدخلها في قسم الأمان. إن كنت تستخدم جسورًا بالفعل فجرّب غيرها.
doctor-tor-transport =
    ينقص برنامج تحتاجه جسورك: { $name }
    ثبّته: { $command }
doctor-tor-transport-unknown =
    ينقص برنامج تحتاجه جسورك
    ثبّت البرنامج الخاص بـ { $name }.
doctor-tor-missing-here =
    Tor غير مثبّت
    احصل عليه من هنا: { $page }
doctor-tor-other-program =
    البرنامج الذي يستمع على { $socks } ليس Tor
    أغلقه وشغّل Tor.
doctor-tor-silent =
    لا يردّ Tor على { $socks }
    شغّله.
doctor-tor-system-silent =
    برنامج Tor الخاص بالنظام لا يعمل
    شغّله. هذا النظام لا يسمح لـ torTalk بتشغيل Tor خاص به.
doctor-tor-unproved =
    لم يمكن الوصول بعد إلى شيء عبر Tor على { $socks }، وهو لا يقول هل يعمل
    أضف مرحّلًا، أو اسمح لـ torTalk باستخدام منفذ التحكم في Tor.
doctor-tor-fails =
    لا يتقدم Tor
    { $error }
doctor-tor-folder =
    يستخدم برنامج آخر نسخة Tor الخاصة بهذا الملف الشخصي
    أغلقه.
doctor-tor-too-old =
    إصدار Tor { $version } قديم جدًا
    نزّل الإصدار 0.4.6 أو أحدث من { $page }
doctor-tor-settings =
    لا يمكن استخدام Tor بالإعدادات الحالية
    { $error }
doctor-tor-unknown = لا يعمل Tor
doctor-tor-works = Tor متصل
doctor-tor-starting = جارٍ الاتصال بـ Tor: { $percent } %
doctor-network-not-trusted =
    الأمان يعمل، لذلك لا يُبحث عن أحد على { $interface }
    ثق بهذه الشبكة إن كانت لك أو لأصدقائك.
doctor-moved-relay =
    يعلن مرحّلك { $url } أنه ينتقل إلى { $new }
    أضف العنوان الجديد ليستمر وصول الرسائل.
doctor-local-relay =
    { $url } على شبكة محلية لا يصل إليها Tor
    ثق بالشبكة التي هو عليها، أو استخدم مرحّلًا على الإنترنت. على الشبكة الموثوقة، حدّده بعنوان IP.
doctor-tor-missing =
    Tor غير مثبّت
    ثبّته: { $command }
doctor-setting-unusable =
    يتعذر استخدام أحد الإعدادات
    { $error }
doctor-setting-unused =
    أحد الإعدادات بلا تأثير
    { $error }
doctor-settings-restart =
    الإعدادات المعدّلة لم تُطبَّق بعد
    أعد تشغيل torTalk لتطبيقها.
doctor-settings-unsaved =
    يتعذّر حتى الآن حفظ إعداد غيّرته
    سيُلغى التغيير إن توقف torTalk أو قُفل قبل ذلك، حتى لو كان إعداد الأمان.
doctor-settings-wrong =
    في ملف الإعدادات خطأ
    { $error }
doctor-captive-portal =
    تعيد هذه الشبكة توجيه حركة الويب إلى { $page }، وهي على الأرجح صفحة تسجيل الدخول
    سجّل الدخول من المتصفح.
doctor-portal-unknown =
    الشبكة التي تتطلب تسجيل الدخول تحجب Tor أيضًا، ولا يستطيع torTalk التحقق من ذلك والأمان يعمل
    إن كانت لهذه الشبكة صفحة تسجيل دخول، فسجّل الدخول من المتصفح أولًا.
doctor-errands-offer =
    لا يمكن الوصول إلى أي من مرحّلاتك
    إذا كان لدى جار إنترنت ويشاركه، فيمكن أن تمر رسائلك عبره. شغّل الإرسال عبر الجيران في الإعدادات.
doctor-errands-answered = ردّ مرحّل عبر الجيران خلال الأيام الثلاثة الماضية
doctor-errands-unanswered =
    لم يصل أي رد عبر الجيران بعد
    يجب أن يشارك الإنترنت شخص يصل إليه الوسطاء أو ذاكرة USB، ويحتاج المرحّل إلى إصدار حديث.
doctor-errands-old-relay =
    المرحّل { $url } أقدم من أن يمكن الوصول إليه عبر الجيران
    اطلب من مشغّله تحديثه ما دمت متصلًا بالإنترنت.
doctor-uplink-on = أنت تشارك اتصالك بالإنترنت مع الجيران
doctor-uplink-no-tor =
    تنتظر رسائل جيرانك لأن Tor لا يعمل
    اجعل Tor يتصل، أو أدرج في الإعدادات المرحّلات التي يجوز الاتصال بها من دونه.
doctor-uplink-limited =
    تنتظر رسائل جيرانك بسبب حد مشاركة الإنترنت
    ستُرسل حين يسمح الحد بالمزيد، وعلى الأكثر بعد منتصف الليل بتوقيت UTC.
doctor-uplink-unlisted =
    يطلب الجيران مرحّلات ليست في قائمتك
    لا تخرج تلك الرسائل عبرك. تحقق من الأسماء والمنافذ.
doctor-uplink-unreachable = أنت تشارك اتصالك بالإنترنت، لكن تعذّر استخدام آخر مرحّل جُرّب
doctor-phones-waiting =
    لا تستطيع الهواتف الانضمام
    { $error }
doctor-phones-reached = وصل هاتف إلى { $address }
doctor-phones-unreached =
    لم يصل أي هاتف إلى { $address } بهذا الرمز بعد
    إذا لم تُحمَّل الصفحة، فاتصل بشبكة Wi-Fi نفسها واسمح بمنفذ TCP رقم { $port } في جدار الحماية. كثيرًا ما تعزل شبكات الضيوف والشبكات العامة الأجهزة. عندها شغّل نقطة اتصال على هذا الحاسوب أو على هاتف وصِل الجميع بها.
doctor-direct-up = يوجد اتصال مباشر مع { $name }
doctor-direct-no-server =
    لا يوجد اتصال مباشر مع { $name }
    لم يرَ أي خادم STUN عنوانًا عامًا لك. اطلب من مشغّل مرحّلك تفعيل STUN، أو اضبط network.stun في settings.toml. لا يفيد خادم في شبكتك الخاصة.
doctor-direct-udp-blocked =
    لا يوجد اتصال مباشر مع { $name }
    لم يرد أي خادم STUN. هذه الشبكة أو جدار حماية الخادم يحجب UDP.
doctor-direct-peer-no-address =
    لا يوجد اتصال مباشر مع { $name }
    لم يرَ أي خادم STUN عنوانًا عامًا للطرف الآخر، أو لا يمكنه استخدام UDP.
doctor-direct-symmetric =
    لا يوجد اتصال مباشر مع { $name }
    أنت خلف NAT متماثل، وهذا شائع في شبكات الجوال والشركات. جرّب شبكة أخرى.
doctor-direct-peer-symmetric =
    لا يوجد اتصال مباشر مع { $name }
    الطرف الآخر خلف NAT متماثل. يمكنه تجربة شبكة أخرى.
doctor-direct-no-path =
    لا يوجد اتصال مباشر مع { $name }
    أسقط موجّه أو جدار حماية بينكما حزم الاختبار.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-minutes = { $count ->
    [one] { $count } دقيقة
    [two] دقيقتين
    [few] { $count } دقائق
    [many] { $count } دقيقة
   *[other] { $count } دقيقة
}
doctor-hours = { $count ->
    [one] { $count } ساعة
    [two] ساعتين
    [few] { $count } ساعات
    [many] { $count } ساعة
   *[other] { $count } ساعة
}
doctor-days = { $count ->
    [one] { $count } يومًا
    [two] يومين
    [few] { $count } أيام
    [many] { $count } يومًا
   *[other] { $count } يوم
}
doctor-relay = مرحّل
