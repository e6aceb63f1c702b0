# Routes and network problems. Translated by a language model.

settings-way-none = لا يُسمح بأي مسار
settings-relay-private-address = على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة، أو استخدم مرحّلًا على الإنترنت. على الشبكة الموثوقة، حدّده بعنوان IP.
settings-relay-captive-portal = يبدو أن هذه الشبكة تتطلب تسجيل الدخول. سجّل الدخول من المتصفح.
doctor-captive-portal =
    تعيد هذه الشبكة توجيه حركة الويب إلى { $page }، وهي على الأرجح صفحة تسجيل الدخول
    سجّل الدخول من المتصفح.
doctor-portal-unknown =
    الشبكة التي تتطلب تسجيل الدخول تحجب Tor أيضًا، ولا يستطيع torTalk التحقق من ذلك والأمان يعمل
    إن كانت لهذه الشبكة صفحة تسجيل دخول، فسجّل الدخول من المتصفح أولًا.
