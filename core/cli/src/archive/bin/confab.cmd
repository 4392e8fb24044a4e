@echo off
rem Starts Confab's command line. Put this directory on the PATH.
rem
rem   JAVA_HOME         Java 17 or later; by default the java.exe on the PATH
rem   CONFAB_JAVA_OPTS  options for the JVM, separated by blanks
rem
rem Unlike bin/confab it adds no option for short commands: a batch file cannot safely inspect arguments with quotes.
setlocal EnableExtensions DisableDelayedExpansion
rem A variable of this name would hide the exit code.
set "ERRORLEVEL="

call :findJar
if exist "%_CONFAB_JAR%" goto findJava
>&2 echo confab: cannot read "%_CONFAB_JAR%"; put bin of the unpacked archive on the PATH instead of copying this file
exit /b 127

:findJava
if defined JAVA_HOME goto useJavaHome
for %%j in (java.exe) do set "_CONFAB_JAVA=%%~$PATH:j"
if defined _CONFAB_JAVA goto run
>&2 echo confab: there is no java.exe on the PATH; install Java 17 or later, or set JAVA_HOME
exit /b 127

:useJavaHome
set "_CONFAB_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if exist "%_CONFAB_JAVA%" goto run
>&2 echo confab: there is no "%_CONFAB_JAVA%"; set JAVA_HOME to Java 17 or later, or unset it
exit /b 127

:run
"%_CONFAB_JAVA%" %CONFAB_JAVA_OPTS% -jar "%_CONFAB_JAR%" %*
exit /b %ERRORLEVEL%

rem Outside a subroutine, cmd.exe gives the wrong directory if it found this file on the PATH by a quoted name.
:findJar
set "_CONFAB_JAR=%~dp0..\lib\confab-cli.jar"
exit /b 0
