package Ada is
   pragma Pure;
end Ada;
