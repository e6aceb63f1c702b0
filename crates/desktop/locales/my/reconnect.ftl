# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = ဖိတ်စာကို သိမ်းပြီးပါပြီ။ လိုအပ်လျှင် torTalk က ၎င်းဖြင့် ဆက်သွယ်ပါမည်။
