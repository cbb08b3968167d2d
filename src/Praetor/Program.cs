using Praetor.Commands;

ChildProgram.EndWithParent();
return await CommandLine.RunAsync(args);
