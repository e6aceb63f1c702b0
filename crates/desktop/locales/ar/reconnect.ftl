# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = حُفظت الدعوة. يستخدمها torTalk عند الحاجة للوصول إلى جهة الاتصال.
