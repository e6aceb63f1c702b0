<?xml version="1.0" encoding="UTF-8"?>
<!-- Openbox's defaults bind Alt+arrow and other keys; here every key reaches the app. -->
<openbox_config xmlns="http://openbox.org/3.4/rc">
  <theme><animateIconify>no</animateIconify></theme>
  <desktops><number>2</number></desktops>
  <keyboard/>
  <mouse/>
</openbox_config>
