@echo off
rem gokafka's launcher for Windows. Environment:
rem   JAVA_HOME          a JDK 25 or newer; by default the JDK on PATH, or a JDK in a usual folder
rem   GOKAFKA_JVM_OPTS   JVM options, added after the ones below
rem   GOKAFKA_BROKER_JVM_OPTS   the same for brokers only
rem   GOKAFKA_HEAP       a broker's largest heap; by default 512m
rem The script's own variables do not begin with GOKAFKA_, because a broker takes such variables for settings.
setlocal DisableDelayedExpansion
for %%F in ("%~dp0..") do set "_home=%%~fF"

set "_jdk="
set "_candidate=%JAVA_HOME%"
if defined _candidate call :try_jdk
for %%F in (java.exe) do set "_bin=%%~dp$PATH:F"
set "_candidate=%_bin%.."
if defined _bin call :try_jdk
call :search "%ProgramFiles%" :search_vendor
call :search "%USERPROFILE%\.jdks" :try_jdk
if not defined _jdk (
  >&2 echo gokafka: no JDK 25 or newer was found. Set JAVA_HOME, or install a JDK: winget install EclipseAdoptium.Temurin.25.JDK
  exit /b 1
)

set "_heap=512m"
if defined GOKAFKA_HEAP set "_heap=%GOKAFKA_HEAP%"
set "_broker=-Xmx%_heap% -XX:MaxDirectMemorySize=256m -XX:+ExitOnOutOfMemoryError -Djdk.nio.maxCachedBufferSize=1048576"
set "_options=-XX:TieredStopAtLevel=1"
if "%~1"=="server" set "_options=%_broker%"
if "%~1"=="join" set "_options=%_broker%"
set "_own="
if "%~1"=="server" set "_own=%GOKAFKA_BROKER_JVM_OPTS%"
if "%~1"=="join" set "_own=%GOKAFKA_BROKER_JVM_OPTS%"

rem link.sh bakes the options of the first three lines into the images of the other platforms.
set "_options=%_options% --add-modules=ALL-DEFAULT,ALL-MODULE-PATH --sun-misc-unsafe-memory-access=allow"
set "_options=%_options% --enable-native-access=io.gokafka.broker,com.github.luben.zstd_jni,org.xerial.snappy,org.lz4.java"
set "_options=%_options% -Djgroups.use.jdk_logger=true"
set "_options=%_options% -Dio.netty.jfr.enabled=false -Dgokafka.default.storage=file"
"%_jdk%\bin\java.exe" %_options% %GOKAFKA_JVM_OPTS% %_own% -p "%_home%\boot" "-Dgokafka.home=%_home%" -m io.gokafka.cli/io.gokafka.cli.Main %*
exit /b %ERRORLEVEL%

rem Calls a label for each subfolder of a folder, with that subfolder as the candidate.
:search
if defined _jdk exit /b
pushd %1 2>nul || exit /b
for /d %%D in (*) do (
  set "_candidate=%%~fD"
  call %2
)
popd
exit /b

:search_vendor
call :search "%_candidate%" :try_jdk
exit /b

rem Takes the first candidate that is new enough. The file "release" gives the version without a start of Java.
:try_jdk
if defined _jdk exit /b
if not exist "%_candidate%\bin\javac.exe" exit /b
if not exist "%_candidate%\release" exit /b
set "_version=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%_candidate%\release") do if "%%A"=="JAVA_VERSION" set "_version=%%~B"
for /f "delims=.-+" %%A in ("%_version%") do if %%A geq 25 set "_jdk=%_candidate%"
exit /b
