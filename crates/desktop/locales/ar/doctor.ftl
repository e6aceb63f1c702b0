doctor-node-silent =
    torTalk لا يستجيب
    انظر هل هذا الحاسوب أو قرصه مشغول.
doctor-node-fails =
    لا يُخبر torTalk عن حاله
    { $error }
doctor-node-runs = torTalk يعمل
doctor-node-older =
    يعمل لهذه النافذة torTalk أقدم، لذلك لم يُفحص كل شيء
    أغلقه، ثم شغّل هذا من جديد.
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
doctor-folder-closed = أنت وحدك تستطيع رؤية مجلد محادثاتك
doctor-folder-open =
    يستطيع آخرون على هذا الحاسوب رؤية مجلد محادثاتك
    أغلقه أمامهم: chmod 700 '{ $dir }'
doctor-disk-full =
    لم يبق على هذا القرص سوى { $free_mib } ميغابايت
    أفرغ بعض المساحة.
doctor-disk-free = على هذا القرص { $free_mib } ميغابايت فارغة
doctor-disk-unknown = لا يُعرف كم بقي فارغًا على هذا القرص
doctor-clock-long-ago =
    تشير الساعة إلى { $time }، وذلك منذ زمن بعيد
    اضبطها.
doctor-clock-behind-stored =
    الساعة متأخرة { $off_ms } عمّا حُفظ هنا
    انظر هل هي صحيحة.
doctor-clock-certificate =
    تشير الساعة إلى { $time }، وبحسبها لا تصلح شهادة { $url }
    اضبطها.
doctor-clock-right = تشير الساعة إلى { $time }
doctor-clock-behind =
    الساعة متأخرة { $off_ms } مقارنةً بساعات أخرى عددها { $count }
    اضبطها.
doctor-clock-ahead =
    الساعة متقدمة { $off_ms } مقارنةً بساعات أخرى عددها { $count }
    اضبطها.
doctor-clock-behind-one =
    الساعة متأخرة { $off_ms } عن ساعة { $whose }
    اضبط الخاطئة منهما.
doctor-clock-ahead-one =
    الساعة متقدمة { $off_ms } على ساعة { $whose }
    اضبط الخاطئة منهما.
doctor-clock-of-ahead =
    ساعة { $whose } متقدمة { $off_ms }
    أخبرهم، أو انظر هل ساعتك صحيحة.
doctor-clock-of-behind =
    ساعة { $whose } متأخرة { $off_ms }
    أخبرهم، أو انظر هل ساعتك صحيحة.
doctor-port-open = ينتظر torTalk الآخرين على المنفذ { $port }
doctor-port-free = المنفذ { $port } متاح
doctor-port-in-use = المنفذ { $port } مستخدم، لذلك يأخذ torTalk منفذًا آخر
doctor-port-taken =
    يستخدم برنامج آخر المنفذ { $port }
    أغلقه، أو اختر منفذًا آخر في الإعدادات.
doctor-port-unusable =
    لا يستطيع torTalk استخدام المنفذ { $port }
    اختر غيره في الإعدادات.
doctor-interfaces-unknown =
    لا يمكن عرض شبكات هذا الحاسوب
    { $error }
doctor-interface-missing =
    الشبكة { $name } غير موجودة
    صِلها، أو اختر غيرها في الإعدادات.
doctor-interfaces-used = الشبكات المستخدمة: { $names }
doctor-interfaces-none =
    هذا الحاسوب غير متصل بأي شبكة
    صِله بواحدة.
doctor-interfaces-virtual =
    هذا الحاسوب متصل بـ { $names } فقط، وهي مستبعدة لأنها نفق أو شبكة افتراضية
    صِله بشبكة أخرى، أو اختر تلك في الإعدادات.
doctor-firewall-lets = اتصالات هذا الحاسوب بنفسه تعمل
doctor-firewall-on =
    لا يسمح { $name } في هذا الحاسوب بالدخول إلا لما أُذن له به
    ليصل إليك الآخرون شغّل: { $command }
doctor-firewall-blocks =
    جدار الحماية في هذا الحاسوب يحجب المنفذ { $port }
    اسمح بالدخول عبر منفذ TCP { $port }.
doctor-firewall-keeps-in =
    جدار الحماية في هذا الحاسوب لا يسمح بخروج شيء إلى { $address }
    اسمح بخروج TCP.
doctor-hidden = اخترت ألا يراك أحد
doctor-discovery-off = لا يجري البحث عن أحد: تُجرَّب العناوين الموجودة في الإعدادات فقط
doctor-multicast-works = لا شيء على هذا الحاسوب يمنع الناس من أن يجد بعضهم بعضًا
doctor-multicast-blocked =
    جدار الحماية في هذا الحاسوب يمنع الناس من أن يجد بعضهم بعضًا
    اسمح بالدخول والخروج عبر منفذ UDP { $port }.
doctor-multicast-unsent =
    لا يجد الناس بعضهم بعضًا تلقائيًا على { $interface }
    أضفهم بدعوة، أو اكتب عناوينهم في الإعدادات.
doctor-multicast-unheard =
    برنامج آخر يمنع الناس من أن يجد بعضهم بعضًا
    انظر أي برنامج يستخدم منفذ UDP { $port }.
doctor-multicast-lost =
    { $address } متصل، لكن الناس هنا لا يجدون بعضهم بعضًا تلقائيًا
    إما أن هذه الشبكة تمنع ذلك، أو أنهم يختفون. اكتب عناوين الأشخاص في الإعدادات.
doctor-neighbour-refuses = سُمع { $address }، لكنه لا يرد على المنفذ { $port }
doctor-neighbour-blocked =
    { $address } يرد، لكن ليس على المنفذ { $port }: جدار حماية هناك أو هنا يعيق الطريق
    اسمح هناك بالدخول عبر منفذ TCP { $port }، وهنا بخروج TCP.
doctor-neighbours-silent =
    يُسمع { $addresses } لكن لا يمكن الوصول إليه، بخلاف غيره
    ربما يحجب جدار حماية هناك كل شيء.
doctor-neighbours-apart =
    هذه الشبكة تفصل الأجهزة بعضها عن بعض، أو أن جدران حمايتها تحجب كل شيء
    يُسمع { $addresses } لكن لا يمكن الوصول إليه. استخدم شبكة أخرى، مثل نقطة اتصال هاتف، أو مرحّلًا.
doctor-neighbours-none =
    لا يُسمع أحد: إما أنه لا أحد هنا، أو أن هذه الشبكة تمنع الناس من أن يجد بعضهم بعضًا
    يمكنك كتابة عنوان شخص في الإعدادات.
doctor-neighbours-here = المسموعون: { $heard } · المتصلون: { $linked }
doctor-relays-unknown = لا يُعرف حال مرحّلاتك
doctor-safety-on = الأمان يعمل: لا يمكن الوصول إلى ما ليس على شبكة Wi-Fi هذه
doctor-tor-clock-ahead =
    الساعة متقدمة { $off_ms }، وTor يحتاجها مضبوطة
    اضبطها.
doctor-tor-clock-behind =
    الساعة متأخرة { $off_ms }، وTor يحتاجها مضبوطة
    اضبطها.
doctor-tor-clock =
    الساعة غير مضبوطة، وTor يحتاجها مضبوطة
    اضبطها.
doctor-tor-no-network =
    لا يجد Tor شبكة
    صِل هذا الحاسوب بواحدة.
doctor-tor-blocked =
    لا يمكن الوصول إلى Tor من هنا، وربما تحجبه هذه الشبكة
    احصل على جسور من { $bridges } وأدخلها في قسم الأمان.
doctor-tor-transport =
    ينقص برنامج تحتاجه جسورك: { $name }
    ثبّته: { $command }
doctor-tor-transport-unknown =
    ينقص برنامج تحتاجه جسورك
    ثبّت البرنامج الخاص بـ { $name }.
doctor-tor-missing-here =
    Tor غير موجود على هذا الحاسوب
    احصل عليه من هنا: { $page }
doctor-tor-other-program =
    في المكان الذي ينبغي أن يكون فيه Tor برنامج آخر: { $socks }
    أغلقه وشغّل Tor.
doctor-tor-silent =
    لا يردّ Tor على { $socks }
    شغّله.
doctor-tor-unproved =
    لم يمكن الوصول بعد إلى شيء عبر Tor على { $socks }، وهو لا يقول هل يعمل
    أضف مرحّلًا، أو اسمح لـ torTalk باستخدام منفذ التحكم في Tor.
doctor-tor-fails =
    لا يتقدم Tor
    { $error }
doctor-tor-folder =
    يستخدم برنامج آخر Tor الخاص بـ torTalk هذا
    أغلقه.
doctor-tor-settings =
    لا يمكن استخدام Tor كما تقول الإعدادات
    { $error }
doctor-tor-unknown = لا يعمل Tor
doctor-tor-works = يعمل Tor
doctor-tor-starting = يجري تجهيز Tor: { $percent } %
doctor-network-not-trusted =
    الأمان يعمل، لذلك لا يُبحث عن أحد على { $interface }
    ثق بهذه الشبكة إن كانت لك أو لأصدقائك.
doctor-local-relay =
    { $url } على شبكة محلية لا يصل إليها Tor
    ثق بالشبكة التي هو عليها، أو استخدم مرحّلًا على الإنترنت.
doctor-tor-missing =
    Tor غير موجود على هذا الحاسوب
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
doctor-settings-wrong =
    في ملف الإعدادات خطأ
    { $error }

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
