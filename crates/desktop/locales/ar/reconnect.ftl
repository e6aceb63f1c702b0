# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = إعادة الاتصال
people-add-reconnect-text = استخدم هذا إذا لم تعد رسائلكما تصل. يرسل عند الحاجة طلب إضافة جديدًا بهذه الدعوة.
people-add-reconnect-pending = لم يُقبل طلبك بعد. يحفظ الزر هذه الدعوة. ولتضمن إرسال طلب جديد أيضًا، اكتب رسالة.
people-add-reconnected = حُفظت الدعوة. يستخدمها torTalk عند الحاجة للوصول إلى جهة الاتصال.
