# The gateway for phones, and contacts who use a web page.

phones-title = السماح للهواتف بالانضمام
phones-switch = مشاركة torTalk على هذه الشبكة
phones-means = الهاتف الذي يمسح الرمز يفتح torTalk في متصفحه دون تثبيت. يستمر ذلك حتى تغلق torTalk أو تقفله.
phones-connected = الهواتف المتصلة: { $count }
phones-scan = امسح هذا على شبكة { $name }
phones-code = رمز QR للهواتف
phones-address = يحفظ المتصفح محادثاته لهذا العنوان فقط. قبل أن يغيّر هذا الحاسوب شبكته أو عنوانه، اطلب من الجميع حفظ نسخة احتياطية من إعدادات الصفحة.
phones-moved = انضمت الهواتف آخر مرة على { $address }، وتبقى محادثاتها مع ذلك العنوان. أنشئ نسخة في علامة التبويب القديمة واستعدها في الجديدة.
phones-interface = استخدام شبكة { $name } بدلًا منها
phones-renew = استبدال الرمز
phones-renew-means = تحتفظ الهواتف بمحادثاتها، وعليها مسح الرمز الجديد.
phones-no-network = في انتظار شبكة محلية. اتصل بشبكة Wi-Fi أو شغّل نقطة اتصال.
phones-untrusted = الأمان مفعّل، لذلك لا تنضم الهواتف إلا على شبكة تثق بها.
phones-no-port = تستخدم برامج أخرى منافذ TCP من 45480 إلى 45487. أغلق أحدها.
phones-other-network = هذا الحاسوب على شبكة أخرى الآن. لن تنضم الهواتف هنا إلا بعد اختيارها أدناه.
