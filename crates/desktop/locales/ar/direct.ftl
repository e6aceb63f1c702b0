# Direct links through NATs.

direct-title = اتصال مباشر
direct-consent = السماح باتصال مباشر
direct-reveals = سيرى { $name } عنوان IP الخاص بك وموقعك التقريبي.
direct-never = أبدًا
direct-ask = اسألني
direct-always = دائمًا
direct-always-means = مع «دائمًا» يقبل torTalk طلبات جهة الاتصال هذه، ويبدأ اتصالًا من تلقاء نفسه لملف يتجاوز 16 MiB أو لمكالمة تم الرد عليها.
direct-allow-once = السماح مرة واحدة
direct-not-now = ليس الآن
direct-decline = رفض هذا الطلب
direct-decline-means = لن يُبلَّغ { $name }، ويمكنه الطلب مجددًا.
direct-connect = اتصال
direct-disconnect = قطع الاتصال
direct-refused = لا يمكن بدء اتصال مباشر الآن.

## States

direct-idle = لا يوجد اتصال مباشر
direct-suggested = قد يحتاج ملف كبير إلى اتصال مباشر، أو يكون أسرع عبره
direct-required = يتعذّر نقل ملف عبر المرحّل، وهو يحتاج إلى اتصال مباشر
direct-asked = يطلب { $name } اتصالًا مباشرًا
direct-waiting = بانتظار رد { $name }
direct-connecting = جارٍ الاتصال…
direct-up = متصل عبر اتصال مباشر
direct-linked = متصل بالفعل بطريقة أخرى، مثل الشبكة المحلية
direct-unavailable = غير متاح
direct-failed = فشلت المحاولة الأخيرة
direct-unknown = حالة غير معروفة

## Causes of "Not available" and of a failure

direct-reason-safety = الأمان مفعّل، والاتصال المباشر سيكشف عنوان IP الخاص بك.
direct-reason-offline = يعمل torTalk دون شبكة.
direct-reason-never = لقد اخترت «أبدًا».
direct-reason-not-accepted = يجب أن تكون أنت و{ $name } قد قبل كل منكما الآخر.
direct-reason-old-version = يستخدم { $name } إصدارًا أقدم من torTalk أو تطبيق الويب، ولا يدعمان الاتصال المباشر.
direct-reason-no-own-relay = يُرتَّب الاتصال المباشر عبر المرحّلات، وليس لديك مرحّل يعمل. أضف مرحّلًا أو تحقق منه في الإعدادات.
direct-reason-no-peer-relay = يُرتَّب الاتصال المباشر عبر المرحّلات، وليس لدى { $name } مرحّل.
direct-reason-no-answer = لم يرد { $name } في الوقت المحدد. ربما هو غير متصل أو رفض الطلب.
direct-reason-no-path = لم يُعثر على مسار بين شبكتيكما.
direct-reason-busy = كانت هناك محاولات أخرى كثيرة جارية. حاول مجددًا.
direct-own-nat = شبكتك: { $nat }
direct-their-nat = شبكة { $name }: { $nat }
direct-nat-none = عنوان عام، دون NAT
direct-nat-cone = نوع NAT مخروطي، يسمح عادةً بالاتصال المباشر
direct-nat-symmetric = نوع NAT متماثل، يمنع غالبًا الاتصال المباشر
direct-nat-no-response = لم يرد أي خادم STUN، فالأرجح أن UDP محجوب
direct-nat-no-server = غير معروفة، لأنه لا يوجد خادم STUN أو لم يرَ إلا عنوانًا خاصًا
direct-nat-unknown = نوع NAT غير معروف

## A contact's request, in the chat list and in a notification

direct-preview-lead = طلب:
direct-preview = اتصال مباشر
direct-asks = يطلب اتصالًا مباشرًا
direct-asks-anonymous = تطلب جهة اتصال اتصالًا مباشرًا
