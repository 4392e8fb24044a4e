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
if defined _CONFAB_JAVA goto checkVersion
>&2 echo confab: there is no java.exe on the PATH; install Java 17 or later, or set JAVA_HOME
exit /b 127

:useJavaHome
set "_CONFAB_JAVA=%JAVA_HOME:"=%\bin\java.exe"
if exist "%_CONFAB_JAVA%" goto checkVersion
>&2 echo confab: there is no "%_CONFAB_JAVA%"; set JAVA_HOME to Java 17 or later, or unset it
exit /b 127

:checkVersion
rem Unlike -version, -fullversion starts no JVM. It prints: openjdk full version "11.0.27+6"
set "_CONFAB_VERSION="
for /f "tokens=2,4" %%a in ('call "%_CONFAB_JAVA%" -fullversion 2^>^&1') do if "%%a"=="full" set "_CONFAB_VERSION=%%~b"
if not defined _CONFAB_VERSION goto run
for /f "delims=.+-" %%m in ("%_CONFAB_VERSION%") do if %%m GEQ 17 goto run
>&2 echo confab: "%_CONFAB_JAVA%" is Java %_CONFAB_VERSION%; install Java 17 or later, and set JAVA_HOME to it
exit /b 127

:run
"%_CONFAB_JAVA%" %CONFAB_JAVA_OPTS% -jar "%_CONFAB_JAR%" %*
exit /b %ERRORLEVEL%

rem Outside a subroutine, cmd.exe gives the wrong directory if it found this file on the PATH by a quoted name.
:findJar
set "_CONFAB_JAR=%~dp0..\lib\confab-cli.jar"
exit /b 0
