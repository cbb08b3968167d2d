using Praetor.Certificates.Connections;
using Praetor.Commands;
using Praetor.Processes.Children;
using Praetor.Processes.Self;

Launcher.Install();
StandardStreams.FillClosed();
SignalDispositions.Initialize();
HomeDirectory.Ensure();
ChildProgram.EndWithParent();

// Libraries such as the AWS SDK create HTTP clients of their own.
HttpClient.DefaultProxy = EnvironmentProxy.Current;
return await CommandLine.RunAsync(args);
