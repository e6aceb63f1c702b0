# Routes and network problems. Translated by a language model.

settings-way-none = ခွင့်ပြုထားသော လမ်းကြောင်း မရှိပါ
settings-relay-private-address = Tor မရောက်နိုင်သော ဒေသတွင်းကွန်ရက်တွင် ရှိသည်။ ထိုကွန်ရက်ကို ယုံကြည်ပါ၊ သို့မဟုတ် အင်တာနက်ပေါ်က ရီလေးကို သုံးပါ။
