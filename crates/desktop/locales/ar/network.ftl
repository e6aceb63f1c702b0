# Routes and network problems. Translated by a language model.

settings-way-none = لا يُسمح بأي مسار
settings-relay-private-address = على شبكة محلية لا يصل إليها Tor. ثق بتلك الشبكة، أو استخدم مرحّلًا على الإنترنت.
